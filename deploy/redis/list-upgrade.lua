#!lua flags=allow-oom,no-cluster
-- Lists every aggregate for its owner, which gives it a checkpoint under the build ARGV[1].  Only the administrator may
-- list keys, so this runs before the programs start.  proto/SPEC.md, "Checkpoints".
local places = {}
for _, key in ipairs(redis.call('KEYS', '{*}:a:*')) do
    local partition, kind, id = key:match('^({%l+:%d+}):a:(%l+):(.+)$')
    if id then
        local list = partition .. ':x:z:awaits-checkpoint'
        if not places[list] then
            redis.call('DEL', list)
        end
        places[list] = (places[list] or -1) + 1
        redis.call('ZADD', list, places[list], kind .. '/' .. id)
    end
end
redis.call('SET', 'wf:build', ARGV[1])

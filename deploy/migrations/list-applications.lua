#!lua flags=allow-oom,no-cluster
-- Older data has no index of applications, people, or standings.  This builds them, once, before the programs start: only
-- the administrator may list keys.  Running it again changes nothing.
local count = 0
for kind, index in pairs({application = 'applications', person = 'person-portals'}) do
    for _, key in ipairs(redis.call('KEYS', '{intake:*}:a:' .. kind .. ':*')) do
        local partition, id = key:match('^({intake:%d+}):a:' .. kind .. ':(.+)$')
        if id then
            count = count + redis.call('HSETNX', partition .. ':x:h:' .. index, id, '1')
        end
    end
end
for _, key in ipairs(redis.call('KEYS', '{renewal:*}:a:standing:*')) do
    local partition, id = key:match('^({renewal:%d+}):a:standing:(.+)$')
    if id then
        count = count + redis.call('HSETNX', partition .. ':x:h:standings', id, '1')
    end
end
redis.call('SET', 'wf:listed', '1')
return count

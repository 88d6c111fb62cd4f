#!lua flags=allow-oom,no-cluster
-- Data format 1 has no index of applications.  This builds it, once, before the programs start: only the
-- administrator may list keys.  Running it again changes nothing.  Intake SPEC 2.17.
local keys = redis.call('KEYS', '{intake:*}:a:application:*')
for _, key in ipairs(keys) do
    local partition, id = key:match('^({intake:%d+}):a:application:(.+)$')
    if id then
        redis.call('HSET', partition .. ':x:h:applications', id, '1')
    end
end
return #keys

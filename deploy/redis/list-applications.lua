#!lua flags=allow-oom,no-cluster
-- Data format 1 has no index of applications or people.  This builds both, once, before the programs start: only
-- the administrator may list keys.  Running it again changes nothing.  Intake SPEC 2.17 and 15.4.
local count = 0
for kind, index in pairs({application = 'applications', person = 'person-portals'}) do
    for _, key in ipairs(redis.call('KEYS', '{intake:*}:a:' .. kind .. ':*')) do
        local partition, id = key:match('^({intake:%d+}):a:' .. kind .. ':(.+)$')
        if id then
            count = count + redis.call('HSETNX', partition .. ':x:h:' .. index, id, '1')
        end
    end
end
return count

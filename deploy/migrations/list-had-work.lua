#!lua flags=allow-oom,no-cluster
-- Earlier releases used the samples without asking, so an association that has an application or a standing at the
-- upgrade counts as having chosen them.  This notes those associations, once; a new store has none.  Only the
-- administrator may list keys.
local index = '{intake:0}:x:h:materials:change'
if redis.call('HEXISTS', index, 'had-work') == 1 then
    return 0
end

local function varint(bytes, at)
    local value, scale = 0, 1
    while (bytes:byte(at) or 0) >= 128 do
        value, scale, at = value + (bytes:byte(at) - 128) * scale, scale * 128, at + 1
    end
    return value + (bytes:byte(at) or 0) * scale, at + 1
end

-- An application's head is in the wire format of Protocol Buffers, and its member 3 is the association.
local function association_in(head)
    local at = 1
    while at <= #head do
        local tag, value
        tag, at = varint(head, at)
        value, at = varint(head, at)
        if tag == 3 * 8 + 2 then
            return head:sub(at, at + value - 1)
        end
        at = at + (tag % 8 == 2 and value or 0)
    end
end

local seen, found = {}, {}
local function note(association)
    if association and association:match('^[%w._-]+$') and not seen[association] then
        seen[association] = true
        table.insert(found, association)
    end
end
for _, key in ipairs(redis.call('KEYS', '{intake:*}:a:application:*')) do
    local head = redis.pcall('HGET', key, 'head') -- a damaged record must not stop the start
    note(type(head) == 'string' and association_in(head))
end
for _, key in ipairs(redis.call('KEYS', '{renewal:*}:a:standing:*')) do
    note(key:match(':a:standing:([^~]+)~'))
end
table.sort(found)
redis.call('HSET', index, 'had-work', table.concat(found, ' '))
return #found

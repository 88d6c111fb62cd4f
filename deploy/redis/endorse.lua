#!lua name=endorse
-- The commit of proto/SPEC.md as a Redis Function library.  The store adapter
-- (common/runtime/adapter/redis_commit.c) is its only caller and lays out what it is given: the layout's
-- version, and one MessagePack array with the words of many commits.  The answer has a result for each.
-- The words of one commit are:
--
--   header  how many of each, version before and after, lane and sequence, in one piece because every
--         word costs
--   keys  aggregate, then in this order those that are used:
--         lanes in (lane or end), act, one per index, journal, outbox, timers, dead letters, parked list
--   args  act: answer, seconds to keep
--         indexes: three each: letter, member or log id, value or score; letters k and y have the least
--         that stays behind a log's id or a score; letter v has the seconds to keep in place of a member
--         fields to put: name, value   fields to drop: name
--         journal lines   outbox entries: id, envelope   entries to trim: id
--         timer: member, due time or "" to clear   dead letter: id, letter or "" to drop
--         frame to park
--
-- The keys are not declared to Redis, which checks the caller's right to each when it is used.
--
-- Every check comes before the first write, because a write is never rolled back.  Two checks are
-- writes themselves, which saves a call each: the lane counts on (HINCRBY) and the act's key is set if
-- it is free (SET NX GET).  They come last, nothing that can fail comes between, and what another
-- check refuses is taken back.  Loops are bounded by the header.  User text never goes into an error.
-- Numbers go to Redis as strings, because it would print a Lua number as a double.

-- The layout's version: raised together with REDIS_FUNCTIONS_VERSION of the adapter.  The library's
-- own name stays, so that FUNCTION LOAD REPLACE exchanges it in one step.
local VERSION = 8
local HEADER = '>I4HBBBBBBBBBHHHHHBc0Bc0Bc0Bc0d'

-- Must agree with enum wf_commit_result (common/runtime/port/wf_store.h).
local DUPLICATE, GAP, CONFLICT, REPEATED, BROKEN = 2, 3, 4, 5, 7

local function uncount(call, lanes, lane, taken)
  if taken == 1 then
    call('HDEL', lanes, lane)
  else
    call('HINCRBY', lanes, lane, -1)
  end
end

-- A log's ids only grow; XADD would fail in the middle of the writes otherwise.
local function logs_grow(call, key, args, arg, count)
  local last = {}
  for i = 0, count - 1 do
    local letter = args[arg + 3 * i]
    if letter == 'l' or letter == 'k' then
      local name = args[key + i]
      if not last[name] then
        local newest = call('XREVRANGE', name, '+', '-', 'COUNT', '1')[1]
        last[name] = newest and tonumber(string.match(newest[1], '^%d+')) or 0
      end
      local id = tonumber(string.match(args[arg + 3 * i + 1], '^%d+'))
      if id <= last[name] then
        return false
      end
      last[name] = id
    end
  end
  return true
end

local function write_index(call, key, letter, member, value)
  if letter == 'h' then
    call('HSET', key, member, value)
  elseif letter == 'H' then
    call('HDEL', key, member)
  elseif letter == 'z' then
    call('ZADD', key, value, member)
  elseif letter == 'Z' then
    call('ZREM', key, member)
  elseif letter == 'l' then
    call('XADD', key, member .. '-0', 'm', value)
  elseif letter == 'k' then
    local id, least = string.match(member, '^(%d+) (%d+)$')
    call('XADD', key, 'MINID', '~', least, id .. '-0', 'm', value)
  elseif letter == 'y' then
    local score, least = string.match(value, '^(%S+) (%S+)$')
    call('ZADD', key, score, member)
    call('ZREMRANGEBYSCORE', key, '-inf', '(' .. least)
  elseif letter == 'v' then
    call('SET', key, value, 'EX', member)
  elseif letter == 'c' then
    call('HSETNX', key, member, call('HLEN', key))
  else
    call('INCR', key)
  end
end

-- All checks; nil when the commit may be written, else what to answer.  `first` is the number of the
-- lane's message (0: none), `at` is the header's place, and `arg` and `key` are the act's.
local function refused(call, args, at, name, lane, first, before, act, indexes, key, arg)
  local fits = (call('HGET', args[at + 1], '_v') or '0') == before
  local grows = indexes == 0 or logs_grow(call, key + act, args, arg + 2 * act, indexes)
  local lanes, taken = args[at + 2], nil
  if first > 0 then
    taken = call('HINCRBY', lanes, lane, '1')
    -- A lane that an earlier release began is counted under its name, not under the digest.
    if taken == 1 and call('HGET', lanes, name) then
      uncount(call, lanes, lane, taken)
      lane, taken = name, call('HINCRBY', lanes, name, '1')
    end
    if taken ~= first then
      uncount(call, lanes, lane, taken)
      return taken > first and DUPLICATE or GAP
    end
  end
  local verdict = not fits and CONFLICT or not grows and BROKEN
  if act == 1 then
    -- A repetition is known whatever else is wrong, or a run of them would take one round each.
    local prior
    if verdict then
      prior = call('GET', args[key])
    else
      prior = call('SET', args[key], args[arg], 'NX', 'GET', 'EX', args[arg + 1])
    end
    verdict = prior and { REPEATED, prior } or verdict
  end
  if verdict and taken then
    uncount(call, lanes, lane, taken)
  end
  return verdict
end

-- One command over so many arguments, in pieces: Lua unpacks some 8,000 at once.
local PIECE = 4000
local function in_pieces(call, command, key, args, arg, count)
  if count <= PIECE then
    return call(command, key, unpack(args, arg, arg + count - 1))
  end
  for first = arg, arg + count - 1, PIECE do
    call(command, key, unpack(args, first, math.min(first + PIECE, arg + count) - 1))
  end
end

-- The aggregate's own hash: version, fields put, fields dropped.
local function write_state(call, aggregate, args, before, after, puts, drops, arg)
  if after ~= before and 2 * puts <= PIECE then
    call('HSET', aggregate, '_v', after, unpack(args, arg, arg + 2 * puts - 1))
  else
    if after ~= before then
      call('HSET', aggregate, '_v', after)
    end
    if puts > 0 then
      in_pieces(call, 'HSET', aggregate, args, arg, 2 * puts)
    end
  end
  if drops > 0 then
    in_pieces(call, 'HDEL', aggregate, args, arg + 2 * puts, drops)
  end
end

-- A timer or a dead letter: an empty value takes it away.
local function write_timer(call, key, member, due)
  if due == '' then
    call('ZREM', key, member)
  else
    call('ZADD', key, due, member)
  end
end

local function write_dead(call, key, id, letter)
  if letter == '' then
    call('HDEL', key, id)
  else
    call('HSET', key, id, letter)
  end
end

-- `at` is the place of its header, whose values follow.
local function commit(call, args, at, keys, laned, act, over, journal, timer, dead, park, unpark, unmark,
  indexes, puts, drops, outgoing, trims, before, after, name, lane, first)
  local aggregate = args[at + 1]
  local key = at + ((laned == 1 or over == 1) and 3 or 2)
  local arg = at + 1 + keys

  local verdict = refused(call, args, at, name, lane, first, before, act, indexes, key, arg)
  if verdict then
    return verdict
  end
  key, arg = key + act, arg + 2 * act

  for _ = 1, indexes do
    write_index(call, args[key], args[arg], args[arg + 1], args[arg + 2])
    key, arg = key + 1, arg + 3
  end
  if over == 1 then
    call('UNLINK', aggregate, args[at + 2])
  else
    write_state(call, aggregate, args, before, after, puts, drops, arg)
    arg = arg + 2 * puts + drops
  end
  local id = ''
  if journal > 0 then
    for line = arg, arg + journal - 1 do
      id = call('XADD', args[key], '*', 'm', args[line])
    end
    key, arg = key + 1, arg + journal
  end
  if outgoing > 0 then
    in_pieces(call, 'HSET', args[key], args, arg, 2 * outgoing)
  end
  arg = arg + 2 * outgoing
  if trims > 0 then
    in_pieces(call, 'HDEL', args[key], args, arg, trims)
  end
  arg = arg + trims
  if outgoing + trims > 0 then
    key = key + 1
  end
  if timer == 1 then
    write_timer(call, args[key], args[arg], args[arg + 1])
    key, arg = key + 1, arg + 2
  end
  if dead == 1 then
    write_dead(call, args[key], args[arg], args[arg + 1])
    key, arg = key + 1, arg + 2
  end
  if park == 1 then
    call('RPUSH', args[key], args[arg])
    call('HSET', aggregate, '_p', '1')
  end
  if unpark == 1 then
    call('LPOP', args[key])
  end
  if unmark == 1 then
    call('HDEL', aggregate, '_p')
  end
  return id
end

-- A commit that fails must not hold up the others of its call.  Returns the next one's place and the result.
local function attempt(call, args, at, words, ...)
  local done, result = pcall(commit, call, args, at, ...)
  return at + words, done and result or redis.error_reply(result)
end

local function commit_all(_, given)
  if tonumber(given[1]) ~= VERSION then
    return redis.error_reply('LAYOUT of another version')
  end
  local call, read = redis.call, struct.unpack
  local args, results, at = cmsgpack.unpack(given[2]), {}, 1
  while args[at] do
    at, results[#results + 1] = attempt(call, args, at, read(HEADER, args[at]))
  end
  return results
end

-- Accepted work always drains, however short memory is; new work is refused by Redis itself (OOM)
-- before the function begins.
redis.register_function({ function_name = 'endorse_commit', callback = commit_all, flags = { 'allow-oom' } })
redis.register_function({ function_name = 'endorse_accept', callback = commit_all })
-- Stores a key that came with accepted work, unless there is one; returns the one that was there.
redis.register_function({
  function_name = 'endorse_secret',
  callback = function(keys, args)
    return redis.call('SET', keys[1], args[1], 'NX', 'GET')
  end,
  flags = { 'allow-oom' },
})
-- A worker shows that it lives also, and just then, when memory is short.
redis.register_function({
  function_name = 'endorse_beat',
  callback = function(keys, args)
    if args[3] == 'memory' then
      redis.set_repl(redis.REPL_NONE)
    end
    return redis.call('HSET', keys[1], args[1], args[2])
  end,
  flags = { 'allow-oom' },
})
redis.register_function({
  function_name = 'endorse_version',
  callback = function()
    return VERSION
  end,
  flags = { 'no-writes', 'allow-oom', 'allow-stale' },
})

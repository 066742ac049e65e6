-- Writes the changes of one partition if its copy has the expected position. Returns the position afterwards.
-- KEYS: position, symbols
-- ARGV: expected position, new position, kind, number of recent values, "all" or "changes",
--       number of messages, messages, number of kept symbols, kept symbols,
--       and for each value: symbol, document, names and values of the fields as a MessagePack array
local position = redis.call('GET', KEYS[1]) or ''
if position ~= ARGV[1] then
  return position
end
local kind, recent = ARGV[3], tonumber(ARGV[4])
local messages = tonumber(ARGV[6])
local at = 7 + messages
local present = {}
for i = at + 1, at + tonumber(ARGV[at]) do
  present[ARGV[i]] = true
end
at = at + tonumber(ARGV[at]) + 1
while at <= #ARGV do
  local symbol, document, fields = ARGV[at], ARGV[at + 1], cmsgpack.unpack(ARGV[at + 2])
  local hash, list = kind .. ':' .. symbol, kind .. 's:' .. symbol
  redis.call('DEL', hash)
  redis.call('HSET', hash, unpack(fields))
  redis.call('SADD', KEYS[2], symbol)
  if document == '' then
    redis.call('DEL', list)
  elseif redis.call('LINDEX', list, 0) ~= document then
    redis.call('LPUSH', list, document)
    redis.call('LTRIM', list, 0, recent - 1)
  end
  present[symbol] = true
  at = at + 3
end
if ARGV[5] == 'all' then
  for _, symbol in ipairs(redis.call('SMEMBERS', KEYS[2])) do
    if not present[symbol] then
      redis.call('DEL', kind .. ':' .. symbol, kind .. 's:' .. symbol)
      redis.call('SREM', KEYS[2], symbol)
    end
  end
end
if ARGV[2] ~= position then
  redis.call('SET', KEYS[1], ARGV[2])
end
for i = 7, 6 + messages do
  redis.call('PUBLISH', kind .. 's', ARGV[i])
end
return ARGV[2]

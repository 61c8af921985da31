-- Adds to the sums in KEYS[1] what the running totals of a writer have gained since the store last saw them, in KEYS[2].
-- ARGV has the writer's field, the version that it expects, its new version, and the seconds for which to keep each key. Then
-- follow the field, the model and the running totals of each row. The result is a word, the writer's version in the store, and
-- the new sums of each row. format.go describes the keys.
local sums, seen = KEYS[1], KEYS[2]
local writer, expected, version = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3])

local stored = tonumber(redis.call('HGET', sums, writer) or 0)
if stored == 0 then
  redis.call('DEL', seen) -- It may have outlived the sums.
elseif redis.call('EXISTS', seen) == 0 then
  return {'forgotten', tostring(stored)}
end
if stored < expected then return {'behind', tostring(stored)} end
if stored >= version then return redis.error_reply('a later write has overtaken this one') end

local function numbers(text)
  local n = {string.match(text or '0 0 0 0 0 0', '^(%d+) (%d+) (%d+) (%d+) (%d+) (%d+)$')}
  for i = 1, 6 do n[i] = tonumber(n[i]) end
  return n
end

-- The last two numbers are the units and the trillionths of the cost. All stay integers below 2^53, which Lua has exactly.
local function advance(sum, from, to)
  for i = 1, 6 do sum[i] = sum[i] + (to[i] - from[i]) end
  local carry = math.floor(sum[6] / 1e12)
  sum[5], sum[6] = sum[5] + carry, sum[6] - carry * 1e12
  for i = 1, 5 do sum[i] = math.min(sum[i], 4e15) end
  return string.format('%d %d %d %d %d %d', unpack(sum))
end

local result = {'ok', tostring(stored)}
if #ARGV > 5 then
  redis.call('HSET', sums, writer, ARGV[3])
  result[2] = ARGV[3]
end
for i = 6, #ARGV, 3 do
  local field, model, totals = ARGV[i], ARGV[i + 1], ARGV[i + 2]
  local lines, label, row = redis.call('HGET', sums, field) or '\n', '\n' .. model .. ' ', model .. ' ' .. field
  local before, sum, after = string.sub(lines, 1, -2) .. label, nil, '\n'
  local _, labelEnd = string.find(lines, label, 1, true)
  if labelEnd then
    local lineEnd = string.find(lines, '\n', labelEnd, true)
    before, sum, after = string.sub(lines, 1, labelEnd), string.sub(lines, labelEnd + 1, lineEnd - 1), string.sub(lines, lineEnd)
  end
  sum = advance(numbers(sum), numbers(redis.call('HGET', seen, row)), numbers(totals))
  redis.call('HSET', sums, field, before .. sum .. after)
  redis.call('HSET', seen, row, totals)
  result[#result + 1] = sum
end
if #ARGV > 5 then redis.call('EXPIRE', sums, ARGV[4]) end
redis.call('EXPIRE', seen, ARGV[5])
return result

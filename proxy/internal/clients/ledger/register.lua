-- Adds users to the roster in KEYS[1], until their client has ARGV[1] of them, and keeps the roster for ARGV[2] seconds. Each user then
-- has three arguments: the field that counts the users of the client, the field for the spelling that was used, and the field for the
-- canonical name. The result has, for each user, 1 if the client has room for more users, and else 0. A repetition changes nothing.
local roster, limit, result = KEYS[1], tonumber(ARGV[1]), {}
for i = 3, #ARGV, 3 do
  local counter, user, canonical = ARGV[i], ARGV[i + 1], ARGV[i + 2]
  local marker = '#=' .. canonical
  local count = tonumber(redis.call('HGET', roster, counter) or 0)
  local isListed = redis.call('HGET', roster, user) or redis.call('HGET', roster, canonical) or redis.call('HGET', roster, marker)
  if count < limit and not isListed then
    count, isListed = count + 1, true
    redis.call('HSET', roster, counter, count, user, '')
  end
  if isListed and user ~= canonical then redis.call('HSET', roster, marker, '') end
  result[#result + 1] = count < limit and 1 or 0
end
redis.call('EXPIRE', roster, ARGV[2])
return result

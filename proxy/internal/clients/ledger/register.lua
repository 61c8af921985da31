-- Adds users to the roster in KEYS[1], until their client has ARGV[1] of them, and keeps the roster for ARGV[2] seconds. Each user then
-- has two arguments: the field that counts the users of the client, and the field for the user. The result has, for each user, 1 if the
-- client has capacity for more users, and else 0. A repetition changes nothing.
local roster, limit, result = KEYS[1], tonumber(ARGV[1]), {}
for i = 3, #ARGV, 2 do
  local counter, user = ARGV[i], ARGV[i + 1]
  local count = tonumber(redis.call('HGET', roster, counter) or 0)
  -- The second field marks a user who is listed under another spelling.
  local isListed = redis.call('HGET', roster, user) or redis.call('HGET', roster, '#=' .. user)
  if count < limit and not isListed then
    count = count + 1
    redis.call('HSET', roster, counter, count, user, '')
  end
  result[#result + 1] = count < limit and 1 or 0
end
redis.call('EXPIRE', roster, ARGV[2])
return result

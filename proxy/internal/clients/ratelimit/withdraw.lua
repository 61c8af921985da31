-- Returns 1 if the command with the number ARGV[1] of the writer KEYS[1] has changed its counter. Otherwise it returns 0,
-- and the command never will, even if it is still on its way. ARGV[2] is the lifetime of the key.
if redis.call('GET', KEYS[1]) == ARGV[1] then return 1 end
redis.call('SET', KEYS[1], 'withdrawn', 'EX', ARGV[2])
return 0

namespace ScenarioGrid.Hosting.Redis;

/// <summary>The Lua scripts with which the job store makes atomic changes in Redis.</summary>
/// <remarks>
/// <para>
/// A record is a Redis string: a 16-digit version followed by the record's bytes. Counters are stored in a hash, and
/// sets in a set. A list is a hash from position to entry, so positions do not change when the list is trimmed. Its
/// field <c>n</c> counts all entries ever appended, and <c>b</c> is the position of the oldest remaining entry.
/// </para>
/// <para>
/// Every key is passed in KEYS, so that an ACL can restrict keys by prefix. Numbers are formatted with <c>%d</c>, which
/// gives the same text in all Lua versions.
/// </para>
/// </remarks>
internal static class RedisScripts
{
    /// <summary>The length of the version that precedes a record's bytes.</summary>
    public const int VersionDigits = 16;

    /// <summary>
    /// Changes a record by compare-and-set, together with the effects of the change: preconditions and writes on other
    /// keys (<c>StoreEffect</c>).
    /// </summary>
    /// <remarks>
    /// <para>
    /// The keys are the record and one key for each effect. The arguments are the expected version, 1 if there is a
    /// value, and the value, followed by an operation name and two operands for each effect. The script returns 1 on
    /// success, and 0 if the version differs or a requirement is not met.
    /// </para>
    /// <para>
    /// Effects that free memory run first. A full Redis rejects a script whose first write could use more memory, which
    /// would make it impossible to cancel or remove a campaign. Effects on the same key must therefore not depend on
    /// their order.
    /// </para>
    /// </remarks>
    public const string Apply =
        """
        local function version(key)
          local head = redis.call('GETRANGE', key, 0, 15)
          if head == '' then return 0 end
          return tonumber(head)
        end
        local function put(key, number, value)
          redis.call('SET', key, string.format('%016d', number) .. value)
        end
        local function append(key, entry, maxLength)
          local n = redis.call('HINCRBY', key, 'n', 1)
          redis.call('HSET', key, string.format('%d', n - 1), entry)
          if maxLength == 0 then return end
          local oldest = tonumber(redis.call('HGET', key, 'b') or '0')
          if n - oldest <= maxLength then return end
          while n - oldest > maxLength do
            redis.call('HDEL', key, string.format('%d', oldest))
            oldest = oldest + 1
          end
          redis.call('HSET', key, 'b', string.format('%d', oldest))
        end
        local current = version(KEYS[1])
        if current ~= tonumber(ARGV[1]) then return 0 end
        for k = 2, #KEYS do
          if ARGV[3 * k - 2] == 'require' then
            local stored = redis.call('GET', KEYS[k])
            if not stored or string.sub(stored, 17) ~= ARGV[3 * k - 1] then return 0 end
          end
        end
        for k = 2, #KEYS do
          local key, op, x = KEYS[k], ARGV[3 * k - 2], ARGV[3 * k - 1]
          if op == 'delete' then redis.call('DEL', key)
          elseif op == 'exclude' then redis.call('SREM', key, x) end
        end
        if ARGV[2] == '1' then
          put(KEYS[1], current + 1, ARGV[3])
        elseif current > 0 then
          redis.call('DEL', KEYS[1])
        end
        for k = 2, #KEYS do
          local key, op, x, y = KEYS[k], ARGV[3 * k - 2], ARGV[3 * k - 1], ARGV[3 * k]
          if op == 'put' then put(key, version(key) + 1, x)
          elseif op == 'add' then redis.call('HINCRBY', key, x, y)
          elseif op == 'include' then redis.call('SADD', key, x)
          elseif op == 'append' then append(key, x, tonumber(y)) end
        end
        return 1
        """;

    /// <summary>Reads a range of a list.</summary>
    /// <remarks>
    /// The key is the list. The arguments are the first position and the maximum number of entries. The script returns
    /// the next position and the entries.
    /// </remarks>
    public const string Entries =
        """
        local first = math.max(tonumber(ARGV[1]), tonumber(redis.call('HGET', KEYS[1], 'b') or '0'))
        local count = tonumber(redis.call('HGET', KEYS[1], 'n') or '0')
        local entries = {}
        for i = first, math.min(count, first + tonumber(ARGV[2])) - 1 do
          entries[#entries + 1] = redis.call('HGET', KEYS[1], string.format('%d', i))
        end
        return { first + #entries, entries }
        """;

    /// <summary>Returns the time as seconds and microseconds.</summary>
    public const string Now = "return redis.call('TIME')";

    /// <summary>Returns the memory in use and the memory limit, in bytes. A limit of 0 means no limit.</summary>
    public const string Memory =
        """
        local info = redis.call('INFO', 'memory')
        return { tonumber(string.match(info, 'used_memory:(%d+)') or '0'),
          tonumber(string.match(info, 'maxmemory:(%d+)') or '0') }
        """;

    /// <summary>Returns the store epoch. If the key has no value, the argument is stored as the epoch first.</summary>
    public const string Epoch =
        """
        local epoch = redis.call('GET', KEYS[1])
        if epoch then return epoch end
        redis.call('SET', KEYS[1], ARGV[1])
        return ARGV[1]
        """;
}

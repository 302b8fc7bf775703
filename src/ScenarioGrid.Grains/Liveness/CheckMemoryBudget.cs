using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>The memory budget for the states of all model checks on this silo.</summary>
/// <remarks>One owner may use three quarters of the budget, so that a single user cannot block all other
/// checks.</remarks>
/// <param name="maxBytes">The budget in bytes.</param>
internal sealed class CheckMemoryBudget(long maxBytes)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _bytesByOwner = new(StringComparer.Ordinal);

    /// <summary>Creates a budget of an eighth of the process's memory limit.</summary>
    /// <remarks>
    /// The share is small for two reasons: the workers may use half of the limit, and a check's hash table of visited
    /// states doubles in size whenever it is full.
    /// </remarks>
    public CheckMemoryBudget()
        : this(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 8)
    {
    }

    /// <summary>Bytes in use.</summary>
    public long UsedBytes
    {
        get
        {
            lock (_lock)
            {
                return _bytesByOwner.Values.Sum();
            }
        }
    }

    /// <summary>Records memory that a check has allocated or freed.</summary>
    /// <param name="owner">The check's owner.</param>
    /// <param name="bytes">Bytes allocated; negative for bytes freed. They are recorded even if this method
    /// throws.</param>
    /// <exception cref="GridException">BUSY: the owner's share or the whole budget is exceeded.</exception>
    public void Charge(string owner, long bytes)
    {
        lock (_lock)
        {
            _bytesByOwner.Remove(owner, out var ownerBytes);
            ownerBytes += bytes;
            if (ownerBytes != 0)
            {
                _bytesByOwner[owner] = ownerBytes;
            }

            var maxOwnerBytes = maxBytes / 4 * 3;
            if (bytes > 0 && ownerBytes > maxOwnerBytes)
            {
                throw Exceeded($"the checks of {owner}", maxOwnerBytes);
            }

            if (bytes > 0 && UsedBytes > maxBytes)
            {
                throw Exceeded("all checks together", maxBytes);
            }
        }
    }

    private static GridException Exceeded(string subject, long limitBytes)
    {
        var limit = FormattableString.Invariant($"{limitBytes >> 20:N0} MiB");
        return new GridException(GridErrorCode.Busy, $"{subject} need more than the {limit} that they may use on a "
            + "silo: try later, start more silos, or use smaller constants");
    }
}

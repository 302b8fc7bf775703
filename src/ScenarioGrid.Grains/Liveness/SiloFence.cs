using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>
/// The fence that stops a silo from taking work, for example after it has lost its cluster membership or the store has
/// lost its data.
/// </summary>
/// <remarks>
/// A silo can be fenced for several reasons at once. It resumes work when all of them have been released.
/// </remarks>
public sealed class SiloFence
{
    /// <summary>The reason that is recorded when the job store has lost its data.</summary>
    public static readonly string StoreLost = GridErrorCode.StoreLost.ToText();

    /// <summary>The reason that is recorded when verification has shown that the silo is faulty.</summary>
    public const string WrongResults = "WRONG_RESULTS";

    private readonly Lock _lock = new();
    private readonly List<string> _reasons = [];

    /// <summary>True while there is any reason not to take work.</summary>
    public bool IsFenced => Reason is not null;

    /// <summary>The oldest reason, or null.</summary>
    public string? Reason
    {
        get
        {
            lock (_lock)
            {
                return _reasons.Count > 0 ? _reasons[0] : null;
            }
        }
    }

    /// <summary>Returns true if the silo is fenced for this reason.</summary>
    public bool Has(string reason)
    {
        lock (_lock)
        {
            return _reasons.Contains(reason);
        }
    }

    /// <summary>Stops the silo from taking work and from storing results. Repeating a reason has no effect.</summary>
    public void Fence(string reason)
    {
        lock (_lock)
        {
            if (!_reasons.Contains(reason))
            {
                _reasons.Add(reason);
            }
        }
    }

    /// <summary>Removes one reason for the fence.</summary>
    public void Release(string reason)
    {
        lock (_lock)
        {
            _reasons.Remove(reason);
        }
    }
}

namespace ScenarioGrid.Hosting.Retention;

/// <summary>The rule by which the silos of a cluster agree on how long data is kept. Zero means for ever.</summary>
/// <remarks>
/// Every silo repeats its setting. A longer period applies at once. A shorter one applies only after no silo has asked
/// for more during a wait, which is the new period, but at least a minute and at most a day. One silo with a wrong
/// setting therefore deletes nothing, even if it is briefly the only one. The wait is not stored, so time in which
/// the cluster is down does not count.
/// </remarks>
internal sealed class AgreedPeriod
{
    /// <summary>The time within which every running silo has reported its setting.</summary>
    public static readonly TimeSpan MinWait = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan MaxWait = TimeSpan.FromDays(1);

    private (TimeSpan Period, DateTimeOffset Since)? _shorter;

    /// <summary>Returns the period that applies after a silo has reported its setting.</summary>
    public TimeSpan Update(TimeSpan current, TimeSpan reported, DateTimeOffset now)
    {
        if (!IsShorter(reported, current))
        {
            _shorter = null;
            return reported;
        }

        var (period, since) = _shorter ?? (reported, now);
        period = IsShorter(period, reported) ? reported : period;
        var hasWaited = (now - since).Ticks >= Math.Clamp(period.Ticks, MinWait.Ticks, MaxWait.Ticks);
        _shorter = hasWaited ? null : (period, since);
        return hasWaited ? period : current;
    }

    private static bool IsShorter(TimeSpan period, TimeSpan other) =>
        period != TimeSpan.Zero && (other == TimeSpan.Zero || period < other);
}

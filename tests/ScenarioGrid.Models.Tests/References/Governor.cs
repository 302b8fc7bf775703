namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The Wormhole governor, which limits the value that leaves a bridge in any 24 hours. It delays large transfers and
/// transfers that exceed the limit.
/// </summary>
/// <remarks>
/// <list type="bullet">
/// <item>A large transfer is held for 24 hours, and then released without being counted.</item>
/// <item>A transfer that fits within the limit is released immediately and counted.</item>
/// <item>Any other transfer is held and retested every minute, in order of arrival. After more than 24 hours, it is
/// released without being counted.</item>
/// </list>
/// <para>
/// A counted transfer leaves the window when it is more than 24 hours old. A new transfer does not queue behind held
/// ones.
/// </para>
/// <para>Source: wormhole-foundation/wormhole, node/pkg/governor/governor.go, CheckPendingForTime and
/// TrimAndSumValue.</para>
/// </remarks>
/// <param name="limit">Value allowed in 24 hours, in dollars.</param>
/// <param name="big">Value from which a transfer counts as large, in dollars.</param>
public sealed class Governor(long limit, long big)
{
    /// <summary>Length of the window and of the holding period, in minutes.</summary>
    public const long DayMinutes = 1440;

    private readonly Queue<(long Minute, long Value)> _window = new();
    private readonly List<(int Id, long Minute, long Value)> _held = [];
    private long _sum;
    private int _next;

    /// <summary>Value counted in the last 24 hours.</summary>
    public long Counted => _sum;

    /// <summary>Number of held transfers.</summary>
    public int Held => _held.Count;

    /// <summary>Submits a transfer at a given minute. Returns its ID and whether it was released immediately.</summary>
    public (int Id, bool IsReleased) Submit(long minute, long value)
    {
        Trim(minute);
        var id = _next++;
        if (value >= big || _sum + value > limit)
        {
            _held.Add((id, minute, value));
            return (id, false);
        }

        Count(minute, value);
        return (id, true);
    }

    /// <summary>
    /// Retests all held transfers at a given minute. Returns the IDs of those released, in order of arrival.
    /// </summary>
    public IReadOnlyList<int> Check(long minute)
    {
        Trim(minute);
        var released = new List<int>();
        _held.RemoveAll(transfer =>
        {
            var age = minute - transfer.Minute;
            var isBig = transfer.Value >= big;
            var isReleased = isBig ? age >= DayMinutes : age > DayMinutes;
            if (!isReleased && !isBig && _sum + transfer.Value <= limit)
            {
                Count(minute, transfer.Value);
                isReleased = true;
            }

            if (isReleased)
            {
                released.Add(transfer.Id);
            }

            return isReleased;
        });
        return released;
    }

    private void Count(long minute, long value)
    {
        _window.Enqueue((minute, value));
        _sum += value;
    }

    private void Trim(long minute)
    {
        while (_window.Count > 0 && minute - _window.Peek().Minute > DayMinutes)
        {
            _sum -= _window.Dequeue().Value;
        }
    }
}

using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The stored record of a model check. Its model and its result are stored under separate keys.</summary>
/// <param name="Job">The check as clients see it, without progress or result.</param>
/// <param name="Attempt">Distinguishes this run of the check from earlier runs with the same id.</param>
/// <param name="TouchedMs">Time of the last poll, or of the end, by the store's clock.</param>
internal sealed record CheckRecord(CheckJob Job, Guid Attempt, long TouchedMs)
{
    /// <summary>Time without a poll after which a running check counts as cancelled.</summary>
    public static readonly TimeSpan MaxIdleTime = TimeSpan.FromMinutes(5);

    /// <summary>True if the check counts against its owner's quota.</summary>
    internal bool IsRunning => Job.State == CheckState.Running;

    /// <summary>Deserialises a record. A running check that was abandoned is returned as cancelled.</summary>
    /// <param name="bytes">The stored bytes.</param>
    /// <param name="nowMs">The store's clock, in milliseconds since 1970.</param>
    public static CheckRecord Parse(byte[] bytes, long nowMs)
    {
        var record = JsonSerializer.Deserialize<CheckRecord>(bytes)!;
        if (!record.IsRunning || nowMs - record.TouchedMs <= MaxIdleTime.TotalMilliseconds)
        {
            return record;
        }

        var reason = FormattableString.Invariant($"no client polled it for {MaxIdleTime.TotalMinutes} minutes");
        return record with { Job = record.Job with { State = CheckState.Cancelled, Reason = reason } };
    }

    /// <summary>Serialises the record.</summary>
    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this);
}

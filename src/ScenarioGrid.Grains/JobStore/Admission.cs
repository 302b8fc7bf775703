using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>Holds the work that a grid has against what it takes on.</summary>
/// <param name="store">The store.</param>
/// <param name="limits">How much work the grid takes on.</param>
internal sealed class Admission(ILedgerStore store, AdmissionLimits limits)
{
    /// <summary>Part of the store's memory above which no campaign is accepted: the rest is for the results of those
    /// that are.</summary>
    private const double StoreFullMost = 0.8;

    /// <summary>Checks whether a campaign or a model check may be accepted.</summary>
    /// <param name="campaigns">The campaigns that are.</param>
    /// <param name="owner">Whose it is.</param>
    /// <param name="cells">Its cells; 0 for a model check.</param>
    /// <param name="engine">Version of the engine that computes it.</param>
    /// <param name="size">Size of one cell.</param>
    /// <returns>The last admission. It must still be the last when the campaign is made: else several that fit one by
    /// one would be accepted together.</returns>
    /// <exception cref="GridException">BUSY.</exception>
    public async Task<StoreEffect.Require> Admit(
        CampaignLedger campaigns, string owner, long cells, string engine, CellSize size)
    {
        var last = (await store.Read(LedgerKeys.Admission))[0].Value;
        if (last is null)
        {
            await store.Apply(new StoreChange(LedgerKeys.Admission, 0, last = []));
        }

        var active = await Computed(campaigns, engine);
        await CheckQuotaAsync(owner, active);
        var (waiting, bytes) = await campaigns.Waiting(active);
        if (waiting + cells > limits.CellsWaiting)
        {
            throw new GridException("BUSY", FormattableString.Invariant(
                $"{waiting:N0} cells wait, with these {cells:N0} more than {limits.CellsWaiting:N0}: try later"));
        }

        CheckRoom(await store.Memory(), bytes, cells * size.ResultBytes);
        return new StoreEffect.Require(LedgerKeys.Admission, last);
    }

    /// <summary>Checks whether the store has room for more results.</summary>
    /// <param name="addedBytes">The size of a table that is about to be stored.</param>
    /// <exception cref="GridException">BUSY.</exception>
    public async Task CheckStore(long addedBytes = 0)
    {
        var memory = await store.Memory();
        var full = (memory with { Used = memory.Used + addedBytes }).Part;
        if (full > StoreFullMost)
        {
            throw new GridException("BUSY", FormattableString.Invariant(
                $"the store's memory is {100 * full:0} % full: remove campaigns that have ended, then try again"));
        }
    }

    /// <summary>Checks whether an owner may have one more campaign.</summary>
    /// <exception cref="GridException">BUSY.</exception>
    public async Task CheckOwner(CampaignLedger campaigns, string owner, string engine) =>
        await CheckQuotaAsync(owner, await Computed(campaigns, engine));

    /// <summary>Checks whether results fit into the store, beside those that it has and those that it will get: a
    /// store that is full stops every campaign.</summary>
    private static void CheckRoom(StoreMemory memory, long promised, long more)
    {
        const double Mega = 1e6;
        var left = Math.Max(0, memory.Limit - memory.Used - promised);
        if (memory.Limit == 0 || more <= left)
        {
            return;
        }

        var needs = FormattableString.Invariant($"the results take {more / Mega:N0} MB and the store has ");
        throw more > memory.Limit
            ? new GridException("INVALID", needs + FormattableString.Invariant(
                $"{memory.Limit / Mega:N0} MB in all: take fewer cells or measures"))
            : new GridException("BUSY", needs + FormattableString.Invariant(
                $"{left / Mega:N0} MB left: remove campaigns that have ended, or try later"));
    }

    /// <summary>Campaigns that silos of an engine work on. Those of an engine that was replaced may stay for ever, and
    /// must not keep anybody from handing in others.</summary>
    private static async Task<IReadOnlyList<CampaignRecord>> Computed(CampaignLedger campaigns, string engine) =>
        [.. (await campaigns.List(isActive: true)).Where(r => r.Engine == engine)];

    private async Task CheckQuotaAsync(string owner, IReadOnlyList<CampaignRecord> active)
    {
        var campaigns = active.Count(record => record.Owner == owner);
        var checks = (await CheckLedger.ListAsync(store)).Count(check => check.IsRunning && check.Job.Owner == owner);
        if (campaigns + checks >= limits.CampaignsPerOwner)
        {
            var checksText = checks == 0 ? "" : $" and {checks} running model checks";
            throw new GridException("BUSY", $"{owner} has {campaigns} running campaigns{checksText}, "
                + $"the most is {limits.CampaignsPerOwner}: wait or cancel one");
        }
    }
}

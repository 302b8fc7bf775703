using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// The checker that tests every change to the store against its invariants and the expected results of the cells.
/// </summary>
public sealed partial class InvariantChecker(EventLoop loop, SimulatedStore store)
{
    private static readonly long DeadAfterMs = (long)HeartbeatService.DeadAfter.TotalMilliseconds;

    private readonly Dictionary<string, long> _lastTokens = [];
    private readonly Dictionary<string, int> _deathsByCell = [];
    /// <summary>
    /// For each silo, the time of its latest heartbeat, and of the latest one that ended a silence long enough for the
    /// silo to count as dead.
    /// </summary>
    private readonly Dictionary<string, (long LastMs, long GapEndMs)> _heartbeats = [];
    private readonly Dictionary<string, SortedDictionary<int, (int Done, int Failed)>> _totalsByCampaign = [];

    /// <summary>True if cells may crash or hang their process.</summary>
    public bool MayKill { get; set; }

    /// <summary>True if some silos return wrong results.</summary>
    public bool MayBeWrong { get; set; }

    /// <summary>Number of campaigns that completed with a wrong hash and no disputed cells.</summary>
    public int UndetectedWrong { get; private set; }

    /// <summary>Number of campaigns that completed with disputed cells.</summary>
    public int Disputed { get; private set; }

    /// <summary>Number of healthy cells that were quarantined because two silos died while holding them.</summary>
    public int HealthyQuarantined { get; private set; }

    /// <summary>Number of silo deaths that were attributed to a cell.</summary>
    public int AttributedDeaths { get; private set; }

    /// <summary>Number of campaigns that completed.</summary>
    public int Completed { get; private set; }

    /// <summary>Records the arrival of a silo's heartbeat.</summary>
    public void RecordHeartbeat(string silo)
    {
        var known = _heartbeats.GetValueOrDefault(silo, (store.NowMs, 0));
        var gapEndMs = store.NowMs - known.LastMs > DeadAfterMs ? store.NowMs : known.GapEndMs;
        _heartbeats[silo] = (store.NowMs, gapEndMs);
    }

    /// <summary>Returns the content of a record before a change is applied to it.</summary>
    public byte[] ReadBefore(StoreChange change) => Read(change.Key) ?? [];

    /// <summary>Checks the invariants after a change was applied.</summary>
    public void CheckAfter(Node from, StoreChange change, byte[] before)
    {
        if (ShardKey().Match(change.Key) is { Success: true } shard)
        {
            var number = int.Parse(shard.Groups[2].Value, CultureInfo.InvariantCulture);
            CheckShard(from, change, shard.Groups[1].Value, number, before);
        }
        else if (CampaignKey().Match(change.Key) is { Success: true } && change.Value is not null && before.Length > 0)
        {
            CheckCampaign(CampaignRecord.Read(before), CampaignRecord.Read(change.Value));
        }
    }

    /// <summary>Reloads the expected totals after the store was rolled back.</summary>
    public void Reload()
    {
        foreach (var (campaign, shards) in _totalsByCampaign)
        {
            foreach (var shard in shards.Keys.ToList())
            {
                var record = Read(StoreKeys.Shard(campaign, shard)) is { } bytes ? ShardRecord.Read(bytes) : null;
                shards[shard] = (record?.Done.Count ?? 0, record?.Failed.Count ?? 0);
            }
        }
    }

    /// <summary>Clears the expected totals after the store lost all its data.</summary>
    public void Reset() => _totalsByCampaign.Clear();

    /// <summary>Returns the expected results of a campaign, allowing for healthy cells that were quarantined.</summary>
    public IEnumerable<CellResult> GetExpectedResults(string campaign, long cells)
    {
        var seed = ReadSeed(campaign);
        ShardRecord? record = null;
        for (var cell = 0L; cell < cells; cell++)
        {
            var shard = (int)(cell / Shard.Capacity);
            var index = (int)(cell % Shard.Capacity);
            record = index == 0 ? ShardRecord.Read(Read(StoreKeys.Shard(campaign, shard))!) : record;
            yield return record!.Failed.Contains(index)
                ? new CellResult(cell, [], "failed")
                : SimulatedCells.GetResult(seed, cell, MayKill);
        }
    }

    private void CheckShard(Node from, StoreChange change, string campaign, int shard, byte[] bytes)
    {
        if (!_totalsByCampaign.TryGetValue(campaign, out var totals))
        {
            totals = [];
            _totalsByCampaign[campaign] = totals;
        }

        if (change.Value is null)
        {
            totals.Remove(shard);
            return;
        }

        var after = ShardRecord.Read(change.Value);
        var before = bytes.Length > 0 ? ShardRecord.Read(bytes) : new ShardRecord(after.Count);
        totals[shard] = (after.Done.Count, after.Failed.Count);
        var name = $"{campaign}/{shard}";
        CheckLeases(name, before, after);
        CheckCells(from, change, name, campaign, shard, before, after);
        var counters = store.Contents.GetCountersAsync(StoreKeys.Counters(campaign)).Result;
        Require(counters.GetValueOrDefault(CounterNames.Done) == totals.Values.Sum(s => s.Done)
            && counters.GetValueOrDefault(CounterNames.Failed) == totals.Values.Sum(s => s.Failed),
            $"{name}: counters are not the sums over the shards: {string.Join(' ', counters)}");
        Require(MayBeWrong || counters.GetValueOrDefault(CounterNames.Conflicts) == 0, $"{name}: results conflict");
        Require(after.IsComplete || !before.IsComplete
            || store.Contents.GetMembersAsync(StoreKeys.OpenShards(campaign)).Result.Contains($"{shard}"),
            $"{name}: the shard is incomplete but is not in the set of open shards");
    }

    private void CheckLeases(string name, ShardRecord before, ShardRecord after)
    {
        foreach (var lease in after.Leases.Where(l => !before.IsLive(l.Token)))
        {
            var last = _lastTokens.GetValueOrDefault(name);
            Require(lease.Token > last, $"{name}: token {lease.Token} after {last}");
            _lastTokens[name] = Math.Max(last, lease.Token);
        }

        var hasOpenCells = after.Leases.Any(l => after.GetRemainingCells(l).Count > 0);
        foreach (var index in new CellSet(after.Leases.SelectMany(l => l.Cells.Indices)).Indices)
        {
            var holders = after.Leases.Where(l => l.Cells.Contains(index)).ToList();
            Require(holders.Count <= 1 || (holders.Count == 2 && holders.Any(l => l.IsHedge)
                && holders[0].Silo != holders[1].Silo), $"{name}: cell {index} is in {holders.Count} leases");
            Require(hasOpenCells, $"{name}: a lease without open cells");
        }
    }

    private void CheckCells(
        Node from, StoreChange change, string name, string campaign, int shard, ShardRecord before, ShardRecord after)
    {
        var seed = ReadSeed(campaign);
        var entries = change.Effects.OfType<StoreEffect.Append>()
            .Where(e => e.Key == StoreKeys.Results(campaign, shard)).SelectMany(e => PackedResults.Read(e.Entry))
            .ToDictionary(r => (int)(r.Cell - Shard.FirstCell(shard)));
        for (var index = 0; index < after.Count; index++)
        {
            var isNew = after.Done.Contains(index) && !before.Done.Contains(index);
            var isCorrected = MayBeWrong && before.Done.Contains(index)
                && before.GetHash(index) != after.GetHash(index);
            Require((isNew || (isCorrected && after.Done.Contains(index))) == entries.ContainsKey(index),
                $"{name}: the stored results differ from the counted results at cell {index}");
            if (before.Done.Contains(index) && !after.Done.Contains(index))
            {
                Require(ReadCampaign(campaign) is { State: CampaignState.Auditing },
                    $"{name}: cell {index} was reopened outside an audit");
                _deathsByCell.Remove($"{name}/{index}");
            }

            var isDeath = isNew && entries[index].Error?.StartsWith("SILO_DEATH", StringComparison.Ordinal) == true;
            if (isDeath || after.GetFailures(index).Deaths > before.GetFailures(index).Deaths)
            {
                CheckSiloDeath(name, index, before, after);
            }

            if (isNew)
            {
                Require(before.Leases.Any(l => l.Cells.Contains(index) && (isDeath || l.Silo == from.Name)),
                    $"{name}: {from.Name} stored {index} without a lease");
                var cell = entries[index].Cell;
                CheckResult(name, SimulatedCells.GetBehaviour(seed, cell, MayKill), entries[index], isDeath, index,
                    SimulatedCells.GetResult(seed, cell, MayKill));
                Require(after.GetHash(index) == PackedResults.ComputeHash(entries[index].ToCanonicalBytes()),
                    $"{name}: the recorded hash of cell {index} does not match its result");
            }
        }
    }

    private void CheckResult(
        string name, CellBehaviour behaviour, CellResult result, bool isDeath, int index, CellResult expected)
    {
        var isExpected = PackedResults.ComputeHash(result.ToCanonicalBytes())
            == PackedResults.ComputeHash(expected.ToCanonicalBytes());
        if (isDeath && behaviour != CellBehaviour.Crashes)
        {
            HealthyQuarantined++;
            isExpected = _deathsByCell.GetValueOrDefault($"{name}/{index}") >= ShardRecord.MaxDeaths;
        }

        Require(isExpected || MayBeWrong,
            $"{name}: cell {index} has behaviour {behaviour}, but its stored result is {result.Error ?? "a number"}");
    }

    private void CheckSiloDeath(string name, int index, ShardRecord before, ShardRecord after)
    {
        _deathsByCell[$"{name}/{index}"] = _deathsByCell.GetValueOrDefault($"{name}/{index}") + 1;
        AttributedDeaths++;
        var lost = before.Leases.Where(l => l.Cells.Contains(index) && !after.IsLive(l.Token)).ToList();

        // The writes that the store lost may include a heartbeat.
        var deadAfterMs = DeadAfterMs - (store.Rollbacks > 0 ? 2000 : 0);
        var silos = string.Join(',', lost.Select(l => l.Silo));
        Require(lost.Any(l => _heartbeats.TryGetValue(l.Silo, out var last)
            && (store.NowMs - last.LastMs > deadAfterMs || store.NowMs - last.GapEndMs < DeadAfterMs)),
            $"{name}: cell {index} is blamed for the death of {silos}, which is alive");
    }

    private void CheckCampaign(CampaignRecord before, CampaignRecord after)
    {
        loop.Trace(null, $"{after.Id} is {after.State} by {after.Auditor}");
        Require(before.State != CampaignState.Cancelled || after.State == CampaignState.Cancelled,
            $"{after.Id}: {after.State} after it was cancelled");
        Require(before.State != CampaignState.Completed || after.State == CampaignState.Completed || after.IsRetrying,
            $"{after.Id}: {after.State} after it was completed");
        if (after.State == CampaignState.Completed && before.State != CampaignState.Completed)
        {
            Completed++;
            var totals = _totalsByCampaign[after.Id];
            Require(totals.Values.Sum(s => (long)s.Done) == after.Cells, $"{after.Id}: completed with open cells");
            var counters = store.Contents.GetCountersAsync(StoreKeys.Counters(after.Id)).Result;
            var isRight = after.ResultHash == CellResult.Hash(GetExpectedResults(after.Id, after.Cells));
            var isDisputed = counters.GetValueOrDefault(CounterNames.Disputed) > 0;
            Require(isRight || MayBeWrong, $"{after.Id}: hash differs");
            UndetectedWrong += isRight || isDisputed ? 0 : 1;
            Disputed += isDisputed ? 1 : 0;
            Require(counters[CounterNames.Done] == after.Cells,
                $"{after.Id}: completed, counters {string.Join(' ', counters)}");
        }
    }

    private void Require(bool holds, [InterpolatedStringHandlerArgument(nameof(holds))] ViolationMessage message)
    {
        if (!holds)
        {
            loop.ReportViolation(message.ToString());
        }
    }

    private byte[]? Read(string key) => store.Contents.ReadAsync(key).Result[0].Value;

    private CampaignRecord? ReadCampaign(string campaign) =>
        Read(StoreKeys.Campaign(campaign)) is { } bytes ? CampaignRecord.Read(bytes) : null;

    private ulong ReadSeed(string campaign) => ulong.Parse(Seed().Match(
        JsonSerializer.Deserialize<CampaignSubmission>(Read(StoreKeys.Submission(campaign))!)!.Text).Groups[1].Value,
        CultureInfo.InvariantCulture);

    [GeneratedRegex("^c/([^/]+)/s/([0-9]+)$")]
    private static partial Regex ShardKey();

    [GeneratedRegex("^c/([^/]+)$")]
    private static partial Regex CampaignKey();

    [GeneratedRegex("seed: ([0-9]+)")]
    private static partial Regex Seed();
}

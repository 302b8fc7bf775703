using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// The checker that tests every change to the store against its invariants and the expected results of the cells.
/// </summary>
public sealed partial class InvariantChecker(EventLoop loop, SimulatedStore store)
{
    /// <summary>The start of the keys of grain storage.</summary>
    public const string SchedulePrefix = "schedule/";

    /// <summary>The silos to which each cell was ever assigned.</summary>
    private readonly Dictionary<(string Campaign, long Cell), HashSet<string>> _holders = [];
    private readonly HashSet<string> _dead = [];
    private readonly Dictionary<string, SortedDictionary<int, (int Done, int Failed)>> _totalsByCampaign = [];

    public SimulationOptions Options { get; set; } = new();

    /// <summary>The time at which the latest campaign was accepted, in seconds.</summary>
    public double AcceptedAt { get; private set; }

    /// <summary>The time at which the latest result was stored, in seconds.</summary>
    public double LastResultAt { get; private set; }

    /// <summary>The longest time without a new result since the acceptance of a campaign, in seconds.</summary>
    public double LongestStall { get; private set; }

    /// <summary>The numbers of the cases whose result was stored.</summary>
    public HashSet<long> StoredCases { get; } = [];

    /// <summary>For each decision that gathered all its cases, whether all their results were correct.</summary>
    public List<bool> Decisions { get; } = [];

    /// <summary>Number of campaigns that completed with a wrong hash and no disputed cells.</summary>
    public int UndetectedWrong { get; private set; }

    /// <summary>Number of campaigns that completed with disputed cells.</summary>
    public int Disputed { get; private set; }

    /// <summary>Number of healthy cells that were quarantined because three silos died while holding them.</summary>
    public int HealthyQuarantined { get; private set; }

    /// <summary>Number of campaigns that completed.</summary>
    public int Completed { get; private set; }

    private bool MayBeWrong => Options.FaultySilos > 0 || Options.SilosDisagreeOnWrongGuesses;

    public void RecordDeath(string silo) => _dead.Add(silo);

    public void RecordDecision(bool isRight)
    {
        Decisions.Add(isRight);
        Require(isRight || MayBeWrong, $"decision {Decisions.Count} received a wrong result");
    }

    /// <summary>Records that the coordinator with a key has assigned tasks to a silo.</summary>
    internal void RecordGrant(string key, string silo, Assignment assignment)
    {
        var campaign = key[..key.LastIndexOf('/')];
        foreach (var cell in assignment.Shard < 0 ? [] : assignment.Cells)
        {
            _holders.TryAdd((campaign, cell), []);
            _holders[(campaign, cell)].Add(silo);
        }
    }

    /// <summary>Returns the records that a change is about to replace.</summary>
    public Dictionary<string, byte[]?> ReadBefore(StoreChange change) => change.Effects.OfType<StoreEffect.Put>()
        .Select(put => put.Key).Append(change.Key).Distinct().ToDictionary(key => key, Read);

    /// <summary>Checks the invariants after a change was applied.</summary>
    public void CheckAfter(StoreChange change, Dictionary<string, byte[]?> replaced)
    {
        foreach (var (key, before) in replaced)
        {
            if (ShardKey().Match(key) is { Success: true } shard)
            {
                var number = long.Parse(shard.Groups[2].Value, CultureInfo.InvariantCulture);
                CheckShard(change, shard.Groups[1].Value, number, before);
            }
            else if (CampaignKey().IsMatch(key) && Read(key) is { } after)
            {
                AcceptedAt = before is null ? loop.Seconds : AcceptedAt;
                CheckCampaign(CampaignRecord.Read(before ?? after), CampaignRecord.Read(after));
            }
        }

        if (change.Value is not null && HeadKey().Match(change.Key) is { Success: true } head)
        {
            CheckCounters(head.Groups[1].Value);
        }
        else if (change.Value is not null && change.Key.StartsWith(SchedulePrefix, StringComparison.Ordinal))
        {
            // A saved assignment counts even if the coordinator dies before it responds.
            foreach (var (silo, saved) in JsonSerializer.Deserialize<ScheduleState>(change.Value)!.Silos)
            {
                Array.ForEach(saved, held => RecordGrant(change.Key[SchedulePrefix.Length..], silo, held));
            }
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
                : SimulatedCells.GetResult(seed, cell, Options);
        }
    }

    private void CheckCounters(string campaign)
    {
        var totals = _totalsByCampaign.GetValueOrDefault(campaign, []).Values;
        var counters = store.Contents.GetCountersAsync(StoreKeys.Counters(campaign)).Result;
        Require(counters.GetValueOrDefault(CounterNames.Done) == totals.Sum(s => s.Done)
            && counters.GetValueOrDefault(CounterNames.Failed) == totals.Sum(s => s.Failed),
            $"{campaign}: counters are not the sums over the shards: {string.Join(' ', counters)}");
        Require(MayBeWrong || counters.GetValueOrDefault(CounterNames.Conflicts) == 0, $"{campaign}: results conflict");
    }

    private void CheckShard(StoreChange change, string campaign, long shard, byte[]? bytes)
    {
        var after = Read(StoreKeys.Shard(campaign, shard)) is { } stored ? ShardRecord.Read(stored) : null;
        if (shard >= 0)
        {
            _totalsByCampaign.TryAdd(campaign, []);
            _totalsByCampaign[campaign][(int)shard] = (after?.Done.Count ?? 0, after?.Failed.Count ?? 0);
        }

        if (after is null)
        {
            return;
        }

        var name = $"{campaign}/{shard}";
        var before = bytes is null ? new ShardRecord(after.Count) : ShardRecord.Read(bytes);
        var results = change.Effects.OfType<StoreEffect.Append>()
            .Where(e => e.Key == StoreKeys.Results(campaign, shard)).SelectMany(e => PackedResults.Read(e.Entry))
            .ToLookup(result => ShardRecord.GetIndex(result.Cell));
        var changed = after.Done.Indices.Where(index => before.GetHash(index) != after.GetHash(index));
        Require(changed.SequenceEqual(results.Select(task => task.Key).Order()),
            $"{name}: the stored results differ from the counted results");
        Require(before.Done.Except(after.Done).Count == 0 || (shard < 0 && Options.Ranges > 0 && MayBeWrong)
            || ReadCampaign(campaign) is { State: CampaignState.Auditing } or { IsRetrying: true },
            $"{name}: a task was reopened outside an audit or a retry");
        foreach (var task in results)
        {
            Require(MayBeWrong || (task.Count() == 1 && !before.Done.Contains(task.Key)),
                $"{name}: task {task.Key} was stored twice");
            Require(after.GetHash(task.Key) == ShardRecord.ComputeHash(task.Last()),
                $"{name}: the recorded hash of task {task.Key} does not match its result");
            CheckResult(campaign, task.Last(), isCase: shard < 0);
        }
    }

    private void CheckResult(string campaign, CellResult result, bool isCase)
    {
        LongestStall = Math.Max(LongestStall, loop.Seconds - Math.Max(AcceptedAt, LastResultAt));
        LastResultAt = loop.Seconds;
        if (isCase)
        {
            StoredCases.UnionWith(result.Estimates.Select(estimate => (long)estimate.Value));
            return;
        }

        var expected = SimulatedCells.GetResult(ReadSeed(campaign), result.Cell, Options);
        if (result.Error?.StartsWith("SILO_DEATH", StringComparison.Ordinal) == true)
        {
            HealthyQuarantined += expected.Error is null ? 1 : 0;
            var holders = Options.Ranges > 0 ? _dead : _holders[(campaign, result.Cell)];
            Require(holders.Count(_dead.Contains) >= TaskFailures.MaxDeaths,
                $"{campaign}: cell {result.Cell} was quarantined without three deaths");
            return;
        }

        Require(MayBeWrong || ShardRecord.ComputeHash(result) == ShardRecord.ComputeHash(expected),
            $"{campaign}: the stored result of cell {result.Cell} is wrong: {result.Error ?? "a number"}");
    }

    private void CheckCampaign(CampaignRecord before, CampaignRecord after)
    {
        loop.Trace(null, $"{after.Id} is {after.State}");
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

    private ulong ReadSeed(string campaign)
    {
        var submission = Encoding.UTF8.GetString(Read(StoreKeys.Submission(campaign))!);
        return ulong.Parse(Seed().Match(submission).Groups[1].Value, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex("^c/([^/]+)/s/(-?[0-9]+)$")]
    private static partial Regex ShardKey();

    [GeneratedRegex("^c/([^/]+)$")]
    private static partial Regex CampaignKey();

    [GeneratedRegex("^c/([^/]+)/head$")]
    private static partial Regex HeadKey();

    [GeneratedRegex("seed: ([0-9]+)")]
    private static partial Regex Seed();
}

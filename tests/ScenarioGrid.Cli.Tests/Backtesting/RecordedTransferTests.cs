using System.Globalization;
using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using Xunit.Abstractions;
using static System.FormattableString;

namespace ScenarioGrid.Cli.Tests.Backtesting;

/// <summary>Replays of real bridges' transfers, against a queue of single transfers. See docs/validation.md.</summary>
[Trait("Length", "Long")]
public sealed class RecordedTransferTests(ITestOutputHelper output) : IDisposable
{
    private const double Hour = 3600;
    private const double Day = 24 * Hour;
    private const double Month = 30 * Day;
    private const string Nomad = "nomad-withdrawals";

    private const string Bridge = """
        version: 1
        campaign: nomad
        paths: 256
        scenario:
          horizon: 30d
          tick: 1h
          instances:
            owner: {kind: security-council, signers: 7, threshold: 4}
            bridge: {kind: multisig-bridge, tvl: 190M USD, signers: 19, threshold: 13, council: owner,
                     detectionTime: 3h, transfers: transfers.csv}

        """;

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SkippableTheory]
    [InlineData(5.5e6, 2.75e6, 9 * Day, 16 * Day, RunStatus.Fail)]
    [InlineData(15e6, 15e6, 6 * Hour, 9 * Hour, RunStatus.Pass)]
    public async Task Nomads_waits_decide_a_proposed_limit(
        double capacity, double dailyRefill, double low, double high, RunStatus expected)
    {
        Write(Read(Nomad));
        var question = Invariant($$"""
            current: {bridge.bucketCapacity: 190M USD, bridge.bucketRate: 190M USD/d}
            presets:
              proposal: {bridge.bucketCapacity: {{capacity}} USD, bridge.bucketRate: {{dailyRefill}} USD/d}
            limits: [bridge.quorumLoss < 30M USD, bridge.delayMax.p90 < 12h, bridge.annualLoss < 5M USD]
            """);

        var wait = Replay(capacity, dailyRefill);

        output.WriteLine($"p90: {wait / Hour} h");
        Assert.InRange(wait, low, high);
        Assert.Equal(expected, await AssessAsync(Load(question, "bridge.limit=token-bucket")));
    }

    [SkippableTheory]
    [InlineData(Nomad, 5.5e6, 2.75e6)]
    [InlineData(Nomad, 15e6, 15e6)]
    [InlineData("nomad-deposits", 7.7e6, 3.85e6)]
    [InlineData("ronin-usdc-deposits", 2.6e6, 1.3e6)]
    [InlineData("celer-ethereum-to-bnb", 1.5e6, 1.5e6)]
    public void The_longest_wait_is_within_a_minute_of_a_queue_of_single_transfers(
        string name, double capacity, double dailyRefill)
    {
        var rows = Read(name);
        Write(rows);
        var days = (int)(rows[^1].Time / Day) + 1;
        var twice = rows.Concat(rows.Select(row => row with { Time = row.Time + days * Day })).ToList();
        var exact = Enumerable.Range(0, days).Max(
            day => FollowQueue(twice, day * Day, capacity, dailyRefill, opened: 0));
        string[] safe = ["paths=512", "bridge.bugRate=0 /yr", "bridge.commonCause=0 /yr"];

        var transit = Replay(1e9, 1e9, "p50", safe);

        foreach (var minutes in new[] { 60, 240 })
        {
            var queueing = Replay(capacity, dailyRefill, "p99", [.. safe, $"scenario.tick={minutes}m"]) - transit;
            output.WriteLine($"{minutes} min: {queueing / Hour} h; single transfers: {exact / Hour} h");
            Assert.Equal(exact, queueing, tolerance: 60);
        }
    }

    [SkippableFact]
    public async Task A_limit_less_than_a_tick_below_the_true_wait_fails()
    {
        // Single transfers wait 7.9 hours with their transit, but hourly sums would wait less than 7.
        Write(Read(Nomad));
        string[] bucket = ["bridge.limit=token-bucket", "bridge.bucketCapacity=15M USD", "bridge.bucketRate=15M USD/d"];

        Assert.Equal(RunStatus.Fail, await AssessAsync(Load("limits: [bridge.delayMax.p90 < 7h]", bucket)));
    }

    [SkippableTheory]
    [InlineData("7.1M USD", RunStatus.Pass)]
    [InlineData("1.1M USD", RunStatus.Fail)]
    public async Task An_alarm_pauses_Nomad_less_than_once_a_month_only_at_a_high_amount(
        string amount, RunStatus expected)
    {
        Write(Read(Nomad));
        var campaign = Load($$"""
                guard: {kind: outflow-guard, watched: bridge, targets: bridge, amount: {{amount}}, reaction: 1h,
                        hold: 12h}
            limits: [guard.falsePauses.mean < 1, bridge.annualLoss < 50M USD]
            """);

        output.WriteLine($"false pauses: {EstimateLimited(campaign)}");
        Assert.Equal(expected, await AssessAsync(campaign));
    }

    [SkippableFact]
    [Trait("Run", "Nightly")]
    public void The_busiest_day_does_as_well_as_the_replay_in_the_next_month_with_a_larger_bucket()
    {
        var trials = new List<(string Rule, double MeanDays, double Wait)>();
        foreach (var rows in new[] { Nomad, "nomad-deposits", "ronin-usdc-deposits" }.Select(Read))
        {
            for (var start = Month; start + 19 * Day < rows[^1].Time; start += Month)
            {
                var known = rows.FindAll(row => row.Time < start);
                var meanDay = known.Sum(row => row.Amount) / (start / Day);
                var busiest = known.GroupBy(row => (int)(row.Time / Day)).Max(day => day.Sum(row => row.Amount));
                Write(known);
                var replayed = FindSmallestBucket(busiest / 8, 2 * busiest);
                foreach (var (rule, size) in new[] { ("replay", replayed), ("twice", 2 * replayed), ("day", busiest) })
                {
                    trials.Add((rule, size / meanDay, FollowQueue(rows, start, size, size, opened: start)));
                }
            }
        }

        var byRule = trials.ToLookup(trial => trial.Rule);
        int CountBreaches(string rule) => byRule[rule].Count(trial => trial.Wait > 12 * Hour);
        double GetMedian(string rule) => byRule[rule].Select(trial => trial.MeanDays).Order().Take(6..8).Average();
        foreach (var rule in byRule)
        {
            var worst = rule.Max(trial => trial.Wait) / Hour;
            output.WriteLine($"{rule.Key}: {CountBreaches(rule.Key)} months, {worst} h, {GetMedian(rule.Key)} days");
        }

        Assert.Equal((14, 2, 1), (byRule["day"].Count(), CountBreaches("replay"), CountBreaches("day")));
        Assert.InRange(GetMedian("day") / GetMedian("replay"), 1.3, 1.7);
    }

    /// <summary>Pays transfers one by one from a bucket that was full once. Returns a month's longest wait.</summary>
    private static double FollowQueue(List<Row> rows, double start, double capacity, double dailyRefill, double opened)
    {
        var tokens = capacity;
        var lastPayment = opened;
        var longest = 0.0;
        foreach (var row in rows.Where(row => row.Time >= opened && row.Time < start + Month))
        {
            var turn = Math.Max(row.Time, lastPayment);
            tokens = Math.Min(capacity, tokens + (turn - lastPayment) / Day * dailyRefill);
            lastPayment = turn + Math.Max(row.Amount - tokens, 0) / dailyRefill * Day;
            tokens = Math.Max(tokens - row.Amount, 0);
            longest = row.Time < start ? 0 : Math.Max(longest, lastPayment - row.Time);
        }

        return longest;
    }

    private static List<Row> Read(string name)
    {
        var path = Path.Combine(EventCommands.FindEvents("honest-users"), name + ".csv");
        var rows = File.ReadLines(path).Skip(1).Select(line => line.Split(',')).Select(cells => new Row(
            DateTimeOffset.Parse(cells[0], CultureInfo.InvariantCulture).ToUnixTimeSeconds(),
            double.Parse(cells[1], CultureInfo.InvariantCulture))).ToList();
        var midnight = Math.Floor(rows[0].Time / Day) * Day;
        return rows.ConvertAll(row => row with { Time = row.Time - midnight });
    }

    private static async Task<RunStatus> AssessAsync(Campaign campaign) =>
        (await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 })).Assessment.Status;

    private static double EstimateLimited(Campaign campaign)
    {
        var limit = campaign.Limits[0];
        var statistic = campaign.Statistics.ToList().IndexOf(limit.Statistic);
        var result = CellRunner.Run(new ScenarioPlan(campaign), [0]).Single();
        return result.At(limit.Measure, statistic, campaign.Statistics.Count).Value;
    }

    private double FindSmallestBucket(double low, double high)
    {
        while (high > 1.02 * low)
        {
            var middle = Math.Sqrt(low * high);
            var holds = Replay(middle, middle) < 12 * Hour;
            low = holds ? low : middle;
            high = holds ? middle : high;
        }

        return high;
    }

    private double Replay(double capacity, double dailyRefill, string statistic = "p90", params string[] settings)
    {
        string[] bucket =
        [
            "bridge.limit=token-bucket", Invariant($"bridge.bucketCapacity={capacity} USD"),
            Invariant($"bridge.bucketRate={dailyRefill} USD/d"),
        ];
        return EstimateLimited(Load($"limits: [bridge.delayMax.{statistic} < 12h]", [.. bucket, .. settings]));
    }

    private void Write(List<Row> rows) => File.WriteAllLines(
        _folder["transfers.csv"],
        rows.Select(row => Invariant($"{20_000 * Day + row.Time},{row.Amount:F2}")).Prepend("time,amount"));

    private Campaign Load(string rest, params string[] settings)
    {
        File.WriteAllText(_folder["campaign.yaml"], Bridge + rest);
        return CampaignLoader.Load(_folder["campaign.yaml"], BuiltInComponents.Catalog, settings);
    }

    private sealed record Row(double Time, double Amount);
}

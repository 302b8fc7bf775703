using System.Globalization;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>sharing</c> command, which runs campaigns on one thread with and without sharing, and compares their CPU time
/// and their results.
/// </summary>
public static class SharingGain
{
    private const int WarmUpCells = 3;

    /// <summary>Returns 0 if sharing changed no result, otherwise 1.</summary>
    public static int Run(string[] args)
    {
        var paths = ReferenceRun.GetIntOption(args, "--paths", int.MaxValue);
        var cells = ReferenceRun.GetIntOption(args, "--cells", int.MaxValue);
        var megabytes = ReferenceRun.GetIntOption(args, "--megabytes", (int)(RecordingStore.DefaultCapacity >> 20));
        var decides = args.Contains("--decide");
        var exitCode = 0;
        Console.WriteLine($"{"campaign",-24}  off (s)  on (s)   gain  replayed  recorded  forked    MiB  results");
        foreach (var file in args.TakeWhile(arg => !arg.StartsWith('-')))
        {
            var read = CampaignLoader.Load(file, BuiltInComponents.Catalog);
            var campaign = read with { Paths = Math.Min(paths, read.Paths) };
            var oneBlock = read with { Paths = ScenarioPlan.DefaultBlockPaths };
            Time(oneBlock, WarmUpCells, decides: false, new RecordingStore(RecordingStore.DefaultCapacity));

            var store = new RecordingStore((long)megabytes << 20);
            var plain = Time(campaign, cells, decides, store: null);
            var shared = Time(campaign, cells, decides, store);
            exitCode = plain.Hash == shared.Hash ? exitCode : 1;
            var comparison = plain.Hash == shared.Hash ? "equal" : "DIFFERENT";
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"{campaign.Name,-24} {plain.Seconds,8:0.00} {shared.Seconds,7:0.00} "
                + $"{plain.Seconds / shared.Seconds,6:0.00} {Describe(store)}  {comparison}"));
        }

        return exitCode;
    }

    private static string Describe(RecordingStore store)
    {
        var counts = store.Counts;
        var total = Math.Max(1.0, counts.Stepped + counts.Replayed);
        return string.Create(CultureInfo.InvariantCulture,
            $"{counts.Replayed / total,9:P0} {counts.Recorded / total,9:P0} {counts.Forked / total,7:P0} "
            + $"{store.Bytes >> 20,6}");
    }

    /// <summary>Runs the first cells of a campaign. The decision process follows only a complete sweep.</summary>
    private static (double Seconds, string Hash) Time(Campaign campaign, int cells, bool decides, RecordingStore? store)
    {
        var begin = Environment.CpuUsage.TotalTime;
        var plan = new ScenarioPlan(campaign);
        var numbers = Enumerable.Range(0, (int)Math.Min(cells, plan.Cells.Count)).Select(cell => (long)cell);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), numbers) { Recordings = store };
        var results = runner.RunToEnd();
        if (decides && results.Count == plan.Cells.Count)
        {
            var options = new ParallelOptions { MaxDegreeOfParallelism = 1 };
            var cases = new CollectingRunner(new LocalCaseRunner(campaign, options) { Recordings = store });
            SweepDecision.Create(campaign, results).GatherEvidence(cases, forReport: false, CancellationToken.None);
            results = [.. results, .. cases.Results];
        }

        var seconds = (Environment.CpuUsage.TotalTime - begin).TotalSeconds;
        return (seconds, CellResult.Hash([.. results.Select((result, index) => result with { Cell = index })]));
    }

    /// <summary>A runner that keeps the results of all cases.</summary>
    private sealed class CollectingRunner(ICaseRunner runner) : ICaseRunner
    {
        public List<CellResult> Results { get; } = [];

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            var results = runner.Run(requests);
            Results.AddRange(results);
            return results;
        }
    }
}

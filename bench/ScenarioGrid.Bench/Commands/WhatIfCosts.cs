using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>The <c>what-if</c> command, which prints CPU seconds for <c>bench/what-if.sh</c>.</summary>
/// <remarks>The campaign must have the settings of <c>bench/cap-increase.yaml</c>.</remarks>
public static class WhatIfCosts
{
    private const string Cap = "lending.assets.wstETH.supplyCap";

    private static readonly string[] Caps = ["50000", "65000", "100000", "200000"];
    private static readonly string[] Discounts = ["-3 %", "-5 %", "-7 %", "-9 %", "-11 %"];
    private static readonly string[] WarmCaps = ["55000", "60000", "70000", "75000", "80000"];

    private static double CpuSeconds => Environment.CpuUsage.TotalTime.TotalSeconds;

    public static async Task<int> RunAsync(string file)
    {
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);
        var twenty = Caps.SelectMany(_ => Discounts, CreateCase).ToList();
        var rows = await WhatIf.Create(campaign, new WhatIfQuestion(twenty)).RunAsync().ToListAsync();
        Print("twenty-cold", CpuSeconds);

        List<double> warm = [];
        foreach (var cap in WarmCaps)
        {
            var start = CpuSeconds;
            await WhatIf.Create(campaign, new WhatIfQuestion([CreateCase(cap, "-4 %")])).RunAsync().ToListAsync();
            warm.Add(CpuSeconds - start);
        }

        Print("one-warm", warm.Order().ElementAt(warm.Count / 2));
        var before = CpuSeconds;
        var first = await JudgeMapAsync(campaign);
        Print("map", CpuSeconds - before);

        var second = await JudgeMapAsync(campaign with { Seed = campaign.Seed + 1 });
        var flipped = first.Zip(second).Count(pair =>
            pair is (Verdict.Pass, Verdict.Fail) or (Verdict.Fail, Verdict.Pass));
        Console.Error.WriteLine($"{flipped} of {first.Count} squares flip between within and over on another seed");
        Console.Error.WriteLine($"{await CountEqualAsync(file, rows)} of {twenty.Count} what-ifs equal a run's bits");
        return 0;
    }

    private static IReadOnlyDictionary<string, string> CreateCase(string cap, string discount) =>
        new Dictionary<string, string> { [Cap] = cap, ["depeg.size"] = discount };

    private static void Print(string name, double seconds) =>
        Console.WriteLine(FormattableString.Invariant($"{name} {seconds:0.000}"));

    private static async Task<List<Verdict>> JudgeMapAsync(Campaign campaign)
    {
        var simulator = WhatIf.CreateLocalSimulator(Environment.ProcessorCount);
        var (map, bound) = await StressMapper.ComputeAsync(
            campaign, new Dictionary<string, string>(), simulator, CancellationToken.None);
        return [.. map!.Squares.Select(square => LimitResult.FindSimulated(bound, square).Verdict)];
    }

    /// <summary>Compares the limited figure with that of an exhaustive sweep of the same cases.</summary>
    private static async Task<int> CountEqualAsync(string file, List<WhatIfRow> rows)
    {
        var sweep = $"sweep={{{Cap}: [{string.Join(", ", Caps)}], depeg.size: [{string.Join(", ", Discounts)}]}}";
        string[] overrides = ["presets={}", "objectives={}", "uncertainties={}", "exhaustive=true", sweep];
        var swept = CampaignLoader.Load(file, BuiltInComponents.Catalog, overrides);
        var results = new CellResult[swept.Sweep.Cells];
        await WhatIf.CreateLocalSimulator(Environment.ProcessorCount)(
            swept, finished => finished.ToList().ForEach(cell => results[cell.Cell] = cell), CancellationToken.None);
        var figure = WhatIf.GetFigureName(swept, swept.Limits[0]);
        return rows.Count(row => row.Measure == figure && row.Estimate == results[row.Case].GetBaseCriteria(swept)[0]);
    }
}

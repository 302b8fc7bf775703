using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests;

/// <summary>
/// Runs the first, middle and last cell of every example on a few paths, and compares the results with a snapshot.
/// </summary>
/// <remarks>
/// A snapshot lists the objectives, the limits and the mean of every measure by name, so that a diff shows what moved.
/// Its hash covers every bit of every statistic. After an intended change, update the snapshots with
/// <c>SCENARIOGRID_UPDATE_SNAPSHOTS=1 dotnet test tests/ScenarioGrid.Tests --filter ExampleTests</c>.
/// </remarks>
public class ExampleTests
{
    private const int Paths = 16;

    private static readonly string[] Names = [.. ExampleFiles.Paths.Keys.Order(StringComparer.Ordinal)];

    public static TheoryData<string> Examples { get; } = [.. Names];

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Examples))]
    public Task An_example_reproduces_its_snapshot_and_has_a_short_summary(string example)
    {
        var read = Read(example);
        var campaign = read with { Paths = Paths, StressCases = StressCaseSet.None };
        var last = new ScenarioPlan(campaign).Cells.Count - 1;
        var results = Run(campaign, [0, last / 2, last]);
        Assert.All(results, r => Assert.Null(r.Error));
        Summaries.AssertFits(CreateOutcome(campaign, read.StressCases, results));
        return Verifier.Verify(Describe(campaign, results)).UseDirectory("Snapshots/Examples").UseFileName(example);
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Examples))]
    public void A_what_if_of_an_example_has_one_cell_and_fills_the_same_caps(string example)
    {
        var campaign = Read(example);
        var question = new WhatIfQuestion([new Dictionary<string, string>()])
        {
            Measures = campaign.CriterionStatistics().Count == 0 ? [$"{campaign.Measures[0].Name}.mean"] : null,
        };

        var asked = WhatIf.Create(campaign, question).Campaign;

        Assert.Equal(1, new CellGrid(asked.Sweep, asked.Seed).Count);
        Assert.Equal(campaign.Instances.SelectMany(i => i.FilledCaps), asked.Instances.SelectMany(i => i.FilledCaps));
    }

    [Fact]
    public void Every_snapshot_belongs_to_an_example()
    {
        var folder = Path.Combine(Corpus.Root, "tests", "ScenarioGrid.Tests", "Snapshots", "Examples");
        var snapshots = Directory.GetFiles(folder, "*.verified.txt").Select(f => Path.GetFileName(f).Split('.')[0]);
        Assert.Equal(Names, snapshots.Order(StringComparer.Ordinal));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Higher_gas_prices_delay_liquidations_in_the_same_configuration()
    {
        // The manipulator's abandoned loans would dominate the late liquidations at any gas price.
        var example = Read("coupled-crisis", "oracle-push.budget=1 USD");
        var campaign = example with { Paths = Paths, StressCases = StressCaseSet.None };
        double LateLiquidations(double severity)
        {
            // The shock named "rush" raises the demand for gas.
            var shocks = campaign.Shocks
                .Select(s => s.Name == "rush" ? s with { Time = s.Time with { Severity = severity } } : s)
                .ToList();
            var result = Run(campaign with { Shocks = shocks }, cells: [campaign.Current!.Value]).Single();
            var measure = campaign.IndexOfMeasure("vaults.lateLiquidations");
            var mean = campaign.Statistics.ToList().IndexOf("mean");
            return result.At(measure, mean, campaign.Statistics.Count).Value;
        }

        var normal = LateLiquidations(severity: 0);
        var expensive = LateLiquidations(severity: 4);
        Assert.True(expensive > 1.3 * normal, $"late liquidations: {normal} normally, {expensive} with expensive gas");
    }

    /// <summary>
    /// Treats the simulated cells as a whole run, with the first as the current one. Their results stand in for those
    /// of the stress cases, so that the report has all its columns.
    /// </summary>
    private static RunOutcome CreateOutcome(Campaign campaign, StressCaseSet cases, IReadOnlyList<CellResult> simulated)
    {
        var cells = simulated.DistinctBy(result => result.Cell).ToList();
        var sweep = campaign.Sweep with { Only = [.. cells.Select(result => result.Cell)], Presets = [] };
        var subset = campaign with { Sweep = sweep, Current = 0, StressCases = cases };
        Estimate[] GetCriteria(CellResult result) => [.. campaign.CriterionStatistics()
            .Select(criterion => result.At(criterion.Measure, criterion.Statistic, campaign.Statistics.Count))];
        Estimate[][] stressed = [.. cases.All.Select((_, index) => GetCriteria(cells[index % cells.Count]))];
        CellResult[] results = [.. cells.Select((result, i) => result with { Cell = i, StressCases = stressed })];
        return SampleAssessment.CreateOutcome(subset, results);
    }

    private static string Describe(Campaign campaign, IReadOnlyList<CellResult> results)
    {
        string Row(int measure, int statistic)
        {
            var values = results.Select(result => result.At(measure, statistic, campaign.Statistics.Count).Value);
            var text = string.Join(' ', values.Select(value => value.ToString("R", CultureInfo.InvariantCulture)));
            return $"  {campaign.Measures[measure].Name}.{campaign.Statistics[statistic]}: {text}";
        }

        var mean = campaign.Statistics.ToList().IndexOf("mean");
        var criteria = campaign.CriterionStatistics().Distinct().Select(c => Row(c.Measure, c.Statistic));
        var means = Enumerable.Range(0, campaign.Measures.Count).Select(measure => Row(measure, mean));
        string[] lines =
        [
            $"cells: {string.Join(' ', results.Select(result => result.Cell))}",
            $"hash: {CellResult.Hash(results)}",
            "objectives and limits:",
            .. criteria,
            "measures:",
            .. means.Order(StringComparer.Ordinal),
        ];
        return string.Join('\n', lines);
    }

    private static IReadOnlyList<CellResult> Run(Campaign campaign, long[] cells)
    {
        var plan = new ScenarioPlan(campaign);
        return [.. CellRunner.Run(plan, cells).OrderBy(r => r.Cell)];
    }

    private static Campaign Read(string example, params string[] overrides) =>
        CampaignLoader.Load(ExampleFiles.Paths[example], BuiltInComponents.Catalog, overrides);
}

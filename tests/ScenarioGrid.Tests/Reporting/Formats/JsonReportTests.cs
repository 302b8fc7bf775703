using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Reporting.Formats;

public class JsonReportTests
{
    [Fact]
    public void Cells_carry_parameters_estimates_verdicts_and_standing()
    {
        var outcome = SampleOutcome.TwoAxes();
        var root = Json(outcome);
        Assert.Equal(8, (int)root["schemaVersion"]!);
        Assert.Equal(outcome.Campaign.Seed, (ulong)root["seed"]!);
        Assert.Equal(outcome.Provenance.ResultHash, (string)root["provenance"]!["resultHash"]!);
        var cells = root["cells"]!.AsArray();
        Assert.Equal(54, cells.Count);
        foreach (var (expected, i) in outcome.Frontier.Cells.Select((c, i) => (c, i)))
        {
            var cell = cells[i]!;
            Assert.Equal(expected.Index, (long)cell["cell"]!);
            Assert.Equal(expected.Settings[0], (double)cell["parameters"]!["vaults.window"]!);
            Assert.Equal(expected.Objectives[0].Value, (double)cell["objectives"]![0]!["value"]!);
            Assert.Equal(expected.Objectives[0].High, (double)cell["objectives"]![0]!["high"]!);
            Assert.Equal(outcome.Assessment.GetVerdict(expected).Status.ToCode(), (string)cell["verdict"]!);
            Assert.Equal(outcome.Frontier.IsOnFrontier[i], (bool)cell["onFrontier"]!);
        }

        var chosen = Assert.Single(cells, c => (bool)c!["isRecommended"]!);
        Assert.Equal((long)root["recommendation"]!["cell"]!, (long)chosen!["cell"]!);
    }

    [Fact]
    public void Failed_cells_give_their_reason_and_no_numbers()
    {
        var failed = Json(SampleOutcome.Failing())["cells"]!.AsArray().Where(c => c!["error"] is not null).ToList();
        Assert.Equal(8, failed.Count);
        Assert.All(failed, c => Assert.Contains("path 17 at tick 204", (string)c!["error"]!, StringComparison.Ordinal));
        Assert.All(failed, c => Assert.Empty(c!["objectives"]!.AsArray()));
    }

    [Fact]
    public void Choices_are_written_by_name()
    {
        var cell = Json(SampleOutcome.FourAxes())["cells"]![1]!["parameters"]!;
        Assert.Equal(("english", "on"), ((string)cell["vaults.sale"]!, (string)cell["vaults.breaker"]!));
    }

    [Fact]
    public void A_change_lists_its_parameters_and_its_cost()
    {
        var outcome = SampleOutcome.WithPresets();
        var choice = outcome.Frontier.Recommendation!;
        ChangeCost[] costs = [new(choice.Cell.Index, "vaults", 3e6, 12e6), new(-1, "vaults", 1, 2)];
        var node = Json(outcome with { Evidence = new DecisionEvidence { ChangeCosts = costs } })["recommendation"]!;
        Assert.Equal("change", (string)node["action"]!);
        Assert.Equal(choice.Cell.Settings, node["parameters"]!.AsObject().Select(entry => (double)entry.Value!));
        Assert.Equal(0.95, (double)node["changes"]!.AsArray()[^1]!["current"]!);
        Assert.Equal(3e6, (double)Assert.Single(node["changeCosts"]!.AsArray())!["liquidatable"]!);
        var options = node["options"]!.AsArray().Select(option => (long)option!["cell"]!);
        Assert.Equal(choice.Options.Select(option => option.Cell.Index), options);
    }

    [Fact]
    public void A_passing_current_configuration_is_kept_with_its_values()
    {
        var outcome = SampleOutcome.TwoAxes();
        var current = outcome.Frontier.Cells.Last(cell => cell.MeetsLimits);
        var campaign = outcome.Campaign with { Current = current.Index };
        var frontier = Frontier.Compute(campaign, outcome.Grid, outcome.Results);
        outcome = outcome with { Campaign = campaign, Frontier = frontier };
        var node = Json(outcome.Reassess())["recommendation"]!;
        Assert.Equal("keep", (string)node["action"]!);
        Assert.Equal(current.Settings[0], (double)node["parameters"]!["vaults.window"]!);
        Assert.Empty(node["changes"]!.AsArray());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_failing_or_disputed_run_recommends_nothing(bool isDisputed)
    {
        var root = Json(
            isDisputed
                ? SampleOutcome.TwoAxes().Reassess(disputedCells: 1)
                : SampleOutcome.FailingWithoutErrors());
        Assert.Equal("none", (string)root["recommendation"]!["action"]!);
        Assert.Null(root["recommendation"]!["parameters"]);
        Assert.DoesNotContain(root["cells"]!.AsArray(), cell => (bool?)cell!["isRecommended"] == true);
    }

    [Fact]
    public void Attacks_assumptions_and_origins_are_written_in_base_units()
    {
        var one = Estimate.Exact(1, 8);
        InputOverride[] tactic = [new("vaults", "window", 60), new("vaults", "sale", 0)];
        var best = new AttackCaseResult(0, "vaults", null, tactic, [], Estimate.Exact(-5e5, 8), Verdict.Pass)
        {
            Capital = 2e7,
            VictimLoss = 9e6,
        };
        var condition = new PassCondition(new AssumedRange(["vaults"], "keeperCapital", 25e6, 5e6, 50e6), 9e6);
        var evidence = new DecisionEvidence
        {
            TacticSearches = [new TacticSearchResult(0, "vaults", null, 12) { CheapestGriefing = best }],
            AssumptionChecks = [new AssumptionCheck(0, Holds: false) { Condition = condition }],
        };

        var root = Json(SampleOutcome.TwoAxes() with { Evidence = evidence });

        var griefing = root["attacks"]![0]!["cheapestGriefing"]!;
        Assert.Null(root["attacks"]![0]!["best"]);
        Assert.Equal(60, (double)griefing["tactic"]!["vaults.window"]!);
        Assert.Equal("english", (string)griefing["tactic"]!["vaults.sale"]!);
        Assert.Equal([2e7, 9e6], [(double)griefing["capital"]!, (double)griefing["victimLoss"]!]);
        Assert.Equal(-5e5, (double)griefing["profit"]!["value"]!);
        Assert.Equal(9e6, (double)root["assumptions"]![0]!["conditions"]![0]!["breakEven"]!);
        var origins = root["inputs"]!.AsArray().ToDictionary(n => (string)n!["name"]!, n => (string)n!["origin"]!);
        Assert.Equal("file", origins["vaults.window"]);
        Assert.Equal("assumed-default", origins["vaults.keeperCapital"]);
    }

    [Fact]
    public void The_published_schema_is_that_of_the_summary()
    {
        var path = Path.Combine(Corpus.Root, "docs", "reference", "report.schema.json");
        if (Environment.GetEnvironmentVariable("SCENARIOGRID_UPDATE_SNAPSHOTS") == "1")
        {
            File.WriteAllText(path, SummaryJson.CreateSchema());
        }

        Assert.Equal(SummaryJson.CreateSchema(), File.ReadAllText(path));
    }

    private static JsonNode Json(RunOutcome outcome) =>
        JsonNode.Parse(Samples.Bytes(ReportFormats.Find("json"), outcome))!;
}

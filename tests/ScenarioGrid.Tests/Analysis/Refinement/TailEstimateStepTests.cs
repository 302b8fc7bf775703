using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Refinement;

/// <summary>Tests on a lognormal price with a mean of 1,000 USD and a log standard deviation of 0.5.</summary>
public sealed class TailEstimateStepTests
{
    private const string Shortfall = "objectives: {tail: minimise eth.price.es99}";

    /// <summary>The exact ES 99, which is 1000 * Phi(0.5 - 2.326348) / 0.01.</summary>
    private const double Exact = 3389.9;

    [Fact]
    [Trait("Length", "Long")]
    public void Stratified_estimates_are_centred_have_a_fifth_of_the_variance_and_true_intervals()
    {
        var campaign = Create(Shortfall);
        var rigs = Enumerable.Range(1, 200).Select(seed => new StepRig(campaign with { Seed = (ulong)seed })).ToList();

        var plain = rigs.ConvertAll(rig => rig.Swept.Frontier.Cells[0].Objectives[0]);
        var revised = rigs.ConvertAll(rig => rig.Apply(new TailEstimateStep()).Frontier.Cells[0].Objectives[0]);

        static double GetSquaredError(List<Estimate> all) => all.Average(e => Math.Pow(e.Value - Exact, 2));
        Assert.Equal(Exact, revised.Average(estimate => estimate.Value), tolerance: 0.01 * Exact);
        Assert.InRange(GetSquaredError(revised) / GetSquaredError(plain), 0, 0.2);
        Assert.InRange(revised.Count(estimate => estimate.HasInterval), 160, 200);
        Assert.InRange(revised.Count(estimate => Exact < estimate.Low || Exact > estimate.High), 0, 20);
    }

    [Fact]
    public void Selected_paths_have_the_values_of_the_same_paths_in_a_full_run()
    {
        var campaign = Create(Shortfall);
        var price = campaign.IndexOfMeasure("eth.price");
        int[] paths = [3, 900, 17, 64, 65, 511, 0, 1000];

        var all = CaseSimulator.Run(campaign, new([], 1024) { ValuesFrom = 0 }).PathValues[price];
        var selected = CaseSimulator.Run(campaign, new([], 8) { Block = new([price]) { PathNumbers = paths } });
        var screened = CaseSimulator.Run(campaign, new([], 1001) { Block = new([]) { ScreensMarkets = true } });

        Assert.Equal(paths.Select(path => all[path]), selected.PathValues[0]);
        Assert.Equal(all[..1001], screened.PathValues[1]);
    }

    /// <summary>The second seed understates the tail, so every revision gives the lead to another cell.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void A_lead_that_changes_with_every_revision_takes_few_batches()
    {
        var campaign = Create("sweep: {feed.deviation: {from: 1 %, to: 5 %, steps: 60}}\n" + Shortfall);
        var rigs = Enumerable.Range(1, 2).Select(seed => new StepRig(campaign with { Seed = (ulong)seed })).ToList();

        var states = rigs.ConvertAll(rig => rig.Apply(new TailEstimateStep()));

        Assert.Equal([12, 60], states.Select(state => state.Evidence.TailSampling!.Cells.Count));
        Assert.All(rigs, rig => Assert.InRange(rig.Batches, 3, 17));
    }

    [Fact]
    public void A_figure_with_a_limit_is_left_alone()
    {
        var rig = new StepRig(Create($"{Shortfall}\nlimits: [eth.price.es99 < 9000 USD]"));

        Assert.Same(rig.Swept, rig.Apply(new TailEstimateStep()));
        Assert.Empty(rig.Requests);
    }

    [Theory]
    [InlineData(128, 1, true)]
    [InlineData(8192, 0, false)]
    public void An_objective_without_an_interval_does_not_choose(int paths, long chosen, bool isReported)
    {
        var campaign = Create("""
            sweep: {feed.deviation: [1 %, 2 %, 3 %]}
            current: {feed.deviation: 3 %}
            measures: {cost: 1 USD * feed.deviation}
            objectives: {tail: minimise eth.price.es99}
            limits: [cost.mean < 0.025 USD]
            """, paths);

        // The current configuration fails. The larger change, cell 0, has the lower tail on every path.
        CellResult Simulate(int cell) => CaseSimulator.Run(
            campaign, new([0.01 * (cell + 1)], paths) { Overrides = [new("eth", "spot", 1000 * (cell + 1))] });
        CellResult[] results = [.. Enumerable.Range(0, 3).Select(cell => Simulate(cell) with { Cell = cell })];
        var state = new DecisionState(campaign, results, DecisionEvidence.None);
        var findings = new RefinementRule().Apply(new AssessmentContext(state));

        Assert.Equal(chosen, state.Frontier.Recommendation!.Cell.Index);
        Assert.Equal(isReported, findings.Any(finding => finding.Code == FindingCode.ObjectiveNotSupported));
    }

    [Fact]
    public void A_priced_objective_decides_beside_a_primary_one_without_an_interval()
    {
        var rig = new StepRig(Create("""
            sweep: {feed.deviation: [1 %, 2 %, 3 %]}
            current: {feed.deviation: 3 %}
            measures: {fee: 100k USD * feed.deviation}
            objectives: {tail: minimise eth.price.es99, fee: {minimise: fee.mean, worth: 1 USD per USD}}
            limits: [fee.mean < 2500 USD]
            """, paths: 64));

        Assert.Equal(0, rig.Swept.Frontier.Recommendation!.Cell.Index);
    }

    private static Campaign Create(string rest, int paths = 384) => TestCampaigns.Parse($$"""
        version: 1
        campaign: tail
        paths: {{paths}}
        scenario:
          horizon: 547.5h
          tick: 547.5h
          instances:
            eth: {kind: gbm-market, spot: 1000 USD, volatility: 200 %/yr, drift: 0 /yr}
            feed: {kind: push-feed, market: eth}
        {{rest}}
        """);
}

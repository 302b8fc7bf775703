using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Cases;

public sealed class AppendingRunnerTests : ICaseRunner, IPathValueCache
{
    private readonly Campaign _campaign = TestCampaigns.Parse("""
        version: 1
        campaign: appended
        paths: 100
        scenario:
          horizon: 88h
          tick: 44h
          instances:
            eth: {kind: gbm-market, spot: 1000 USD, volatility: 100 %/yr}
            feed: {kind: push-feed, market: eth}
        uncertainties: {eth.spot: [1100 USD]}
        objectives: {price: minimise eth.price.mean}
        limits: [eth.price.p99 < 2000 USD]
        """);

    private readonly List<CaseRequest> _requests = [];
    private IReadOnlyList<StressCasePaths> _swept = [];

    bool IPathValueCache.HasRoom => true;

    [Theory]
    [InlineData(false, false, 0)]
    [InlineData(false, true, 100)]
    [InlineData(true, false, 0)]
    [InlineData(true, true, 100)]
    public void No_path_is_simulated_twice_and_the_result_is_that_of_a_run_from_path_0(
        bool isStressCase, bool hasSweptValues, int firstPath)
    {
        CellRunner.Run(new ScenarioPlan(_campaign), pathCache: hasSweptValues ? this : null);
        var runner = new AppendingRunner(_campaign, this);
        var first = new CaseRequest(isStressCase ? [1100] : [], 448)
        {
            ContinuedCell = 0,
            Retest = new SequentialTest(SequentialTest.CreateStages(100, 1600), Limits: [0]),
            MeasuresOnlyCriteria = isStressCase,
            KeepsPathValues = true,
        };

        foreach (var request in new[] { first, first with { Paths = 832 } })
        {
            Assert.Equal(CaseSimulator.Run(_campaign, request).ToBytes(), runner.Run([request])[0].ToBytes());
        }

        Assert.Equal([(firstPath, 448), (448, 832)], _requests.Select(r => (r.ValuesFrom!.Value, r.Paths)));
    }

    [Fact]
    public void The_first_paths_of_a_continued_case_are_not_simulated_again()
    {
        var runner = new AppendingRunner(_campaign, this);
        var all = new CaseRequest([], 72)
        {
            ContinuedCell = 0,
            Continuation = new Continuation(Horizon: 176 * 3600, HasUnfinishedStress: true),
            MeasuresPeaks = true,
            KeepsPathValues = true,
        };

        foreach (var request in new[] { all, all with { Paths = 32 } })
        {
            Assert.Equal(CaseSimulator.Run(_campaign, request).ToBytes(), runner.Run([request])[0].ToBytes());
        }

        Assert.Equal(72, Assert.Single(_requests).Paths);
    }

    [Fact]
    public void The_values_of_the_sweep_do_not_stand_in_for_a_changed_case()
    {
        CellRunner.Run(new ScenarioPlan(_campaign), pathCache: this);
        var request = new CaseRequest([], 256) { ContinuedCell = 0, Overrides = [new("eth", "volatility", 2)] };

        var appended = new AppendingRunner(_campaign, this).Run([request])[0];

        Assert.Equal(CaseSimulator.Run(_campaign, request).ToBytes(), appended.ToBytes());
    }

    IReadOnlyList<CellResult> ICaseRunner.Run(IReadOnlyList<CaseRequest> requests)
    {
        _requests.AddRange(requests);
        return [.. requests.Select(request => CaseSimulator.Run(_campaign, CaseRequest.FromJson(request.ToJson())))];
    }

    IReadOnlyList<StressCasePaths> ICaseRunner.ReadSweptPaths(long cell) => _swept;

    IReadOnlyList<StressCasePaths> IPathValueCache.Read(long cell) => [];

    void IPathValueCache.Write(long cell, IReadOnlyList<StressCasePaths> cases) => _swept = cases;
}

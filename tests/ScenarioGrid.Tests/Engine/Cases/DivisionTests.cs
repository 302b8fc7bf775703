using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Engine.Cases;

public sealed class DivisionTests
{
    /// <summary>One path takes 30 ms, as on a large lending book.</summary>
    private const double Rate = 30e-6;
    private const int Ticks = 1000;

    private static readonly string GateFolder = Path.Combine(Corpus.Root, "tests", "cases", "gate");

    /// <summary>Returns every eighth gate case and control.</summary>
    public static TheoryData<string> GateCases()
    {
        var valid = Directory.GetFiles(GateFolder, "*.yaml", SearchOption.AllDirectories)
            .Where(file => !File.ReadLines(file).First().Contains("Rejected", StringComparison.Ordinal));
        var names = valid.Select(file => Path.GetRelativePath(GateFolder, file).Replace('\\', '/'));
        return [.. names.Order(StringComparer.Ordinal).Where((_, index) => index % 8 == 0)];
    }

    [Theory]
    [InlineData(1, 256, 1, CaseSize.Whole)]
    [InlineData(1, 256, 2, 128)]
    [InlineData(1, 256, 64, 8)]
    [InlineData(3, 256, 2, 128)]
    [InlineData(64, 256, 64, CaseSize.Whole)]
    [InlineData(4, 256, 2, CaseSize.Whole)]
    [InlineData(1, 64, 2, 32)]
    public void A_batch_is_divided_only_as_far_as_idle_workers_end_it_sooner(
        int cases, int paths, int workers, int expected)
    {
        CaseSize[] sizes = [.. Enumerable.Repeat(new CaseSize(new PathRange(0, paths), Ticks), cases)];

        Assert.All(DivisionPolicy.Default.ChooseRangePaths(sizes, workers, Rate), size => Assert.Equal(expected, size));
    }

    [Fact]
    public void A_cheap_or_unmeasured_case_stays_whole()
    {
        CaseSize[] sizes = [new(new PathRange(0, 256), Ticks), new(new PathRange(0, 256), Ticks: 30)];

        Assert.Equal([8, CaseSize.Whole], DivisionPolicy.Default.ChooseRangePaths(sizes, workers: 64, Rate));
        Assert.Equal([CaseSize.Whole, CaseSize.Whole], DivisionPolicy.Default.ChooseRangePaths(sizes, 64, rate: 0));
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(GateCases))]
    public void Results_evidence_and_map_do_not_depend_on_the_number_of_workers(string file)
    {
        var campaign = CampaignLoader.Load(Path.Combine(GateFolder, file), BuiltInComponents.Catalog);
        var plan = new ScenarioPlan(campaign);
        var whole = CellRunner.Run(plan);
        var many = new EagerRunner(campaign, workers: 6);

        var divided = whole.Select(result => DividedCell.Run(plan, result.Cell, many)).ToList();

        Assert.Equal(whole.Select(result => result.ToBytes()), divided.Select(result => result.ToBytes()));
        var decision = SweepDecision.Create(campaign, whole);
        var one = new EagerRunner(campaign, workers: 1);
        Assert.Equal(Decide(campaign, decision, one), Decide(campaign, decision, many));
    }

    private static string Decide(Campaign campaign, SweepDecision decision, ICaseRunner runner)
    {
        var evidence = decision.GatherEvidence(runner, forReport: true, CancellationToken.None);
        var state = decision.GetState(evidence);
        var map = StressMapper.IsDefaultFor(campaign) ? StressMapper.Compute(state, runner) : null;
        return Convert.ToHexString([.. DecisionFormat.Write(evidence, "")[..32], .. StoredMap.Write(map, "")[..32]]);
    }
}

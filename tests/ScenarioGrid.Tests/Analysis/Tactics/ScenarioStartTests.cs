using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Tactics;

/// <summary>Tests of the scenarios that a decision starts itself. On a cluster, only its coordinator does so.</summary>
public sealed class ScenarioStartTests
{
    /// <summary>The oracle needs a second pass of the start, in which the echo answers the attack.</summary>
    private const string Echoes = """
        version: 1
        campaign: echoes
        paths: 8
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            eth: {kind: gbm-market}
            pool: {kind: constant-product-venue, market: eth}
            twap: {kind: twap-oracle, venue: pool}
            echo: {kind: start-echo}
            bystander: {kind: start-bystander}
          stress:
            - {name: caller, at: 1h, attack: start-caller, target: echo}
        """;

    private static readonly ComponentCatalog Catalog = new(BuiltInComponents.Assembly, typeof(Bystander).Assembly);

    /// <summary>The number of scenarios with a <see cref="Bystander"/> that this thread has built.</summary>
    [ThreadStatic]
    private static int Scenarios;

    [Fact]
    [Trait("Length", "Long")]
    public void A_decision_builds_far_fewer_scenarios_than_it_tries_tactics()
    {
        var text = TacticCampaigns.Market.Replace(
            "    token:", "    bystander: {kind: start-bystander}\n    token:", StringComparison.Ordinal);
        var campaign = TestCampaigns.Parse(text + "\nsweep: {pool.liquidity: [2M USD, 2B USD]}", Catalog);
        var decision = SweepDecision.Create(campaign, CellRunner.Run(new ScenarioPlan(campaign)));
        var runner = new UncountedRunner(campaign);
        Scenarios = 0;

        decision.GatherEvidence(runner, forReport: true, CancellationToken.None);

        Assert.InRange(runner.Tactics, 100, int.MaxValue);
        Assert.InRange(Scenarios, 1, 10);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_report_builds_no_more_scenarios_for_many_lenders_than_for_one()
    {
        Assert.Equal(await CountForReportAsync(lenders: 1), await CountForReportAsync(lenders: 12));
    }

    [Fact]
    public void Another_tactic_starts_the_whole_scenario_only_if_other_instances_would_notice_it()
    {
        var plan = CreatePlan(TestCampaigns.Parse(Echoes, Catalog));
        var (index, spec) = plan.Campaign.Instances.Index().Single(entry => entry.Item.Kind.IsAttack);
        var surroundings = new AttackSurroundings(plan, settings: [], index, out var written);
        (double Seconds, int Scenarios) Start(string parameter, double value)
        {
            double[] values = [.. spec.Values];
            values[spec.Kind.IndexOf(parameter)] = value;
            Scenarios = 0;
            return (surroundings.Start(values).GetResponseTime(blockSeconds: 12), Scenarios);
        }

        Assert.Equal(10 + 1, written.GetResponseTime(blockSeconds: 12));
        Assert.Equal((10 + 5, 0), Start("wait", 5));
        Assert.Equal((70 + 1, 1), Start("call", 70));
        Assert.Throws<ScenarioFaultException>(() => Start("wait", Caller.MaxWait + 1));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Every_attack_in_the_examples_starts_alone_as_in_its_whole_scenario()
    {
        var kinds = new HashSet<string>();
        foreach (var file in ExampleFiles.Paths.Values.Where(file => File.ReadAllText(file).Contains("attack: ")))
        {
            var plan = CreatePlan(CampaignLoader.Load(file, BuiltInComponents.Catalog));
            foreach (var (index, spec) in plan.Campaign.Instances.Index().Where(entry => entry.Item.Kind.IsAttack))
            {
                CompareStarts(plan, index);
                kinds.Add(spec.Kind.Name);
            }
        }

        Assert.InRange(kinds.Count, 7, int.MaxValue);
    }

    private static async Task<int> CountForReportAsync(int lenders)
    {
        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse($$"""
            version: 1
            campaign: lenders
            paths: 8
            scenario:
              horizon: 2h
              tick: 1h
              instances:
                eth: {kind: gbm-market}
                feed: {kind: push-feed, market: eth}
                pool: {kind: constant-product-venue, market: eth}
                bystander: {kind: start-bystander}
                lend-*: {kind: cdp-lending, oracle: feed, router: pool, debt: 10M USD, cohorts: 4}
            {{string.Concat(Enumerable.Range(0, lenders).Select(number => $"    lend-{number}: {{}}\n"))}}
              stress:
                - {at: 0h, shock: price-jump, market: eth, size: -60 %, fall: 0s}
            measures: {loss: lend-*.badDebt}
            limits: [loss.p50 < 1 USD]
            """, Catalog));
        var outcome = new RunOutcome(
            result.Campaign, result.Grid, result.Results, result.Frontier, result.Assessment, new("", "", "", "", ""));
        Scenarios = 0;

        var losses = outcome.Summarise().Losses;

        Assert.Equal(lenders, losses.Where(loss => loss.Share > 0).DistinctBy(loss => loss.Instance).Count());
        return Scenarios;
    }

    private static ScenarioPlan CreatePlan(Campaign campaign) => new(campaign with { Measures = [] }, Vec.MaxWidth);

    private static void CompareStarts(ScenarioPlan plan, int attack)
    {
        var settings = plan.Cells.Settings(0);
        var spec = plan.Campaign.Instances[attack];
        var space = new TacticSpace(plan.Campaign, settings, attack);
        var surroundings = new AttackSurroundings(plan, settings, attack, out _);
        foreach (var overrides in TacticDesign.Create(space, count: 4, seed: 1).Select(space.GetOverrides))
        {
            double[] values = [.. spec.Values];
            foreach (var input in overrides?.Where(input => input.Name != WellKnownNames.Onset) ?? [])
            {
                values[spec.Kind.IndexOf(input.Name)] = input.Value;
            }

            var specs = plan.Campaign.Instances.Select((own, i) => i == attack ? own with { Values = values } : own);
            var whole = CaseExposure.Start(plan.Campaign with { Instances = [.. specs] }, settings)[attack];
            Assert.Equal(ListValues(spec.Kind, whole.Component), ListValues(spec.Kind, surroundings.Start(values)));
        }
    }

    private static double[] ListValues(ComponentKind kind, Component attack)
    {
        var lanes = kind.Ports.Select(port => port.Read(attack)).OfType<Lane>();
        return [attack.GetResponseTime(blockSeconds: 12), .. lanes.SelectMany(lane => lane.AllRows.ToArray())];
    }

    [Component("start-bystander", Family.Services)]
    public sealed class Bystander : Component
    {
        public Bystander() => Scenarios++;

        public Lane<Number> Level { get; } = Lane.Output<Number>(0, Aggregation.Final);
    }

    /// <summary>A component whose initial output is what it receives.</summary>
    [Component("start-echo", Family.Services)]
    public sealed class Echo : Component
    {
        public Lane<Second> Heard { get; } = Lane.Inbox<Second>();

        public Lane<Second> Answer { get; } = Lane.Output<Second>(0, Aggregation.Final);

        protected override void Start(in Tick tick, int i) => Answer[i] = Heard[i];
    }

    [Component("start-caller", Family.Attacks)]
    public sealed class Caller(Caller.Parameters p) : Attack
    {
        public const double MaxWait = 50;

        public sealed record Parameters
        {
            [Bounds(0, 100)] public Quantity<Second> Call { get; init; } = new(10);

            [Bounds(0, 100)] public Quantity<Second> Wait { get; init; } = new(1);
        }

        public Lane<Second> Sent { get; } = Lane.Push<Second>("target.heard");

        public Lane<Second> Answer { get; } = Lane.Input<Second>("target.answer");

        public override double GetResponseTime(double blockSeconds) => Answer[0][0] + p.Wait.Value;

        public override IEnumerable<string> CheckStart() => p.Wait.Value > MaxWait ? ["the wait is too long"] : [];

        protected override void Start(in Tick tick, int i) => Sent[i] = p.Call.Value;
    }

    /// <summary>A runner whose own scenarios do not count.</summary>
    private sealed class UncountedRunner(Campaign campaign) : ICaseRunner
    {
        public int Tactics { get; private set; }

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            var before = Scenarios;
            CellResult[] results = [.. requests.Select(request => CaseSimulator.Run(campaign, request))];
            Tactics += requests.Count(request => request.HasOwnTimeGrid);
            Scenarios = before;
            return results;
        }
    }
}

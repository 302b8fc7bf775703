using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Reuse;

/// <summary>Tests of the one simulation that serves a case and its continuation.</summary>
public sealed class CaseBranchTests
{
    private const int Paths = 8;
    private const int Ticks = 12;
    private const int AddedTicks = 3;
    private const long SeparateWork = Paths * (2 * Ticks + AddedTicks);
    private const long SharedWork = Paths * (Ticks + AddedTicks + 3);
    private const string Market = "{kind: gbm-market}";

    public static TheoryData<string> Examples { get; } = [.. ExampleFiles.Paths.Keys.Order(StringComparer.Ordinal)];

    [Theory]
    [InlineData(Market, SharedWork)]
    [InlineData("{kind: peg-market}", SharedWork)]
    [InlineData("{kind: test-glitch, path: 0, from: 99, to: 99}", SeparateWork)] // It is not built in.
    public void A_case_shares_its_ticks_only_if_that_is_known_to_be_safe(string instance, long pathTicks)
    {
        var campaign = CreateCampaign(instance);
        var requests = CreatePair(campaign, CreateRequest(campaign));
        var separate = StoreRig.Run(campaign, SimulationStore.None, requests);

        var shared = StoreRig.Run(campaign, SimulationStore.CreateInMemory(), requests);

        Assert.Equal(SeparateWork, separate.PathTicks);
        Assert.Equal(separate with { PathTicks = pathTicks }, shared);
    }

    [Fact]
    public void A_control_does_not_serve_the_case()
    {
        var campaign = CreateCampaign(Market);
        var pair = CreatePair(campaign, CreateRequest(campaign));
        var control = pair[1] with { Continuation = pair[1].Continuation! with { IsControl = true } };

        var work = StoreRig.Run(campaign, SimulationStore.CreateInMemory(), pair[0], control);

        Assert.Equal(StoreRig.Run(campaign, SimulationStore.None, pair[0], control), work);
    }

    [Fact]
    public void A_tick_notices_who_asks_when_the_scenario_ends()
    {
        static bool Notices(Func<Tick, object> read)
        {
            var flag = new StrongBox<bool>();
            var key = PhiloxKey.Create(1, "");
            read(new Tick(index: 0, Ticks, seconds: 1, firstPath: 0, Paths, key, key) { EndWasRead = flag });
            return flag.Value;
        }

        Assert.True(Notices(tick => tick.Count));
        Assert.True(Notices(tick => tick.WithKey(default).Horizon));
        Assert.False(Notices(tick => tick.IsLast || tick.IsClosing));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("options", true)]
    [InlineData("balance", true)]
    [InlineData("peg-keeper", true)]
    [InlineData("governance", false)] // The attacker plans for the time that remains.
    public void A_sampled_example_keeps_its_results(string example, bool sharesTicks) =>
        Assert.Equal(sharesTicks, CompareWithSeparateSimulations(example));

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Examples))]
    public void Sharing_changes_no_result_of_an_example(string example) => CompareWithSeparateSimulations(example);

    /// <summary>This also covers the kinds that share no ticks in the examples, because of a neighbour.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Examples))]
    public void An_example_goes_on_from_a_checkpoint_in_new_instances(string example)
    {
        const int Checkpoints = 6;
        const int ComparedTicks = 3;
        var campaign = Load(example);
        var plan = CaseSimulator.CreatePlan(campaign, CreateRequest(campaign)).InCase(0);
        ScenarioBlock Start() => ScenarioFactory.StartBlock(
            plan, plan.Cells.Settings(0), ScenarioFactory.CreateInstances(plan), blockIndex: 0, last: null);
        var original = Start();
        for (var checkpoint = 1; checkpoint <= Checkpoints; checkpoint++)
        {
            original.Run(plan.Campaign.Ticks * checkpoint / Checkpoints - ComparedTicks - original.TicksDone);
            var restored = Start();
            Assert.True(restored.TryRestore(original.Save(original.TicksDone)));

            original.Run(ComparedTicks);
            restored.Run(ComparedTicks);

            var changed = original.Instances.Zip(restored.Instances)
                .Where(pair => !pair.First.Save().SequenceEqual(pair.Second.Save()));
            Assert.Empty(changed.Select(pair => $"{pair.First.Name} before tick {original.TicksDone}"));
        }
    }

    private static Campaign Load(string example) =>
        CampaignLoader.Load(ExampleFiles.Paths[example], BuiltInComponents.Catalog);

    /// <summary>Compares every measure on every path, with peaks. Returns true if ticks were shared.</summary>
    private static bool CompareWithSeparateSimulations(string example)
    {
        var campaign = Load(example);
        var pair = CreatePair(campaign, CreateRequest(campaign) with { IncludesUnstoredMeasures = true });
        var values = Array.ConvertAll(pair, request => request.ForValues(first: 0, Paths));
        var separate = StoreRig.Run(campaign, SimulationStore.None, values);
        var store = SimulationStore.CreateInMemory();

        var shared = StoreRig.Run(campaign, store, pair);

        Assert.Equal(separate with { PathTicks = 0 }, StoreRig.Run(campaign, store, values));
        return shared.PathTicks < separate.PathTicks;
    }

    private static CaseRequest CreateRequest(Campaign campaign) =>
        new(new CellGrid(campaign.Sweep, campaign.Seed).Settings(0), Paths)
        {
            MeasuresPeaks = true, KeepsPathValues = true,
        };

    private static CaseRequest[] CreatePair(Campaign campaign, CaseRequest stated)
    {
        var horizon = campaign.Grid.Horizon + AddedTicks * campaign.Grid.BaseTick;
        return [stated, stated with { Continuation = new Continuation(horizon, HasUnfinishedStress: false) }];
    }

    private static Campaign CreateCampaign(string instance)
    {
        var catalog = ComponentCatalog.FromValidated(BuiltInComponents.Assembly, typeof(CaseBranchTests).Assembly);
        var text = $$"""
            version: 1
            campaign: branch
            paths: 64
            scenario:
              horizon: {{Ticks}}m
              tick: 1m
              instances:
                subject: {{instance}}

            """;
        return TestCampaigns.Parse(text, catalog);
    }
}

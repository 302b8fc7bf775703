using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Testing.Relations;
using ScenarioGrid.Tests.Engine.Loading;
using static ScenarioGrid.Testing.Relations.Relation;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>A campaign in <c>tests/cases/relations</c> that breaches all its limits. Its values are invented.</summary>
/// <param name="Name">The name of the file, which starts with the system's family.</param>
/// <param name="ControlSetting">The override with which the campaign passes.</param>
/// <param name="Inapplicable">The relations for which the campaign has no variant.</param>
internal sealed record SmallSystem(string Name, string ControlSetting, Relation[] Inapplicable)
{
    private static readonly string Folder = Path.Combine(Corpus.Root, "tests", "cases", "relations");

    private static readonly ComponentCatalog Catalog =
        new(BuiltInComponents.Assembly, typeof(DeferredGuarantee).Assembly);

    public static IReadOnlyList<SmallSystem> All { get; } =
    [
        new("lenders", "crash.size=-1 %", [EndBeforeLoss, RaiseHazards]) { DivisibleInstances = ["lending", "pool"] },
        new("lenders-delayed", "crash.size=-1 %", [RaiseHazards]) { DivisibleInstances = ["comet"] },
        new("lenders-book", "crash.size=-1 %", [ScaleMoney, EndBeforeLoss, RaiseHazards]),
        new("lenders-recovery", "crash.size=-1 %", [Split, RaiseHazards]),
        new("lenders-stale-price", "lending.debt=100k USD", [Split, RaiseHazards]),
        new("lenders-twap", "lending.debt=100k USD", [Split, EndBeforeLoss, RaiseHazards]),
        new("exchanges", "crash.size=-1 %", [EndBeforeLoss, RaiseHazards]) { DivisibleInstances = ["perps"] },
        new("exchanges-pool", "rally.size=+1 %", [Split, EndBeforeLoss, RaiseHazards]),
        new("options", "crash.size=-1 %", [EndBeforeLoss, RaiseHazards]) { DivisibleInstances = ["vault"] },
        new("options-arbitrage", "crash.size=-1 %", [Split, AddTinyCut, RaiseHazards]),
        new("options-margin", "crash.size=-1 %", [Split, EndBeforeLoss, RaiseHazards]),
        new("portfolios", "crash.size=-1 %", [EndBeforeLoss, RaiseHazards])
        {
            DivisibleInstances = ["balanced", "parity", "reserve"],
        },
        new("portfolios-treasury", "crash.size=-1 %", [AddTinyCut, RaiseHazards]) { DivisibleInstances = ["dao"] },
        new("bridges", "bridge.detectionTime=10m", [Split, EndWithinStress]),
        new("bridges-sale", "bridge.bucketCapacity=500k USD", [Split]),
        new("bridges-optimistic", "bridge.bucketCapacity=1M USD", [Split, EndBeforeLoss]),
        new("bridges-reorganisation", "network.confirmations=20 blocks",
            [EndWithinStress, AddTinyCut]) { DivisibleInstances = ["network"] },
        new("custody", "crash.size=-1 %", [RaiseHazards]) { DivisibleInstances = ["custodian"] },
        new("custody-concealed", "crash.size=-1 %", [Split, RaiseHazards]),
        new("custody-deposits", "desk.depositLimit=100k USD", [Split, EndBeforeLoss, RaiseHazards]),
        new("rollups", "rollup.tvl=1M USD", [Split, EndBeforeLoss]),
        new("rollups-council", "council.missProbability=0 %", [Split, EndWithinStress]),
        new("governance", "dao.honestVotes=50M tokens", [Split, EndBeforeLoss, AddTinyCut, RaiseHazards]),
        new("governance-treasury", "safe.detectionTime=10m", [Split, EndWithinStress]),
        new("staking", "stake.initialStake=50M tokens", [Split, EndBeforeLoss]),
        new("staking-restaked", "crash.size=-1 %", [Split, AddTinyCut]),
        new("services", "burst.multiple=1.2", [Reorder, Split, LimitEquivalentMeasure, EndBeforeLoss, AddTinyCut]),
        new("services-oracle", "censor.defenderBudget=1B USD", [Split, EndBeforeLoss]),
        new("insurance", "bridge.detectionTime=10m", [Split, EndWithinStress]),
        new("plug-in", "crash.size=-1 %", [RaiseHazards]) { DivisibleInstances = ["guarantee"] },
    ];

    private string[] DivisibleInstances { get; init; } = [];

    public static SmallSystem Get(string name) => All.Single(system => system.Name == name);

    /// <summary>Returns the settings in a campaign's comments of the form "# Weaker: bridge.threshold=1".</summary>
    public static string[] ReadWeakenings(string file)
    {
        const string Prefix = "# Weaker: ";
        var lines = File.ReadLines(file).Where(line => line.StartsWith(Prefix, StringComparison.Ordinal));
        return [.. lines.Select(line => line[Prefix.Length..])];
    }

    public Campaign Load(params string[] overrides) =>
        CampaignLoader.Load(Path.Combine(Folder, Name + ".yaml"), Catalog, overrides);

    public RelationChecker CreateChecker(params string[] overrides)
    {
        var splitFile = Path.Combine(Folder, Name + ".split.yaml");
        return new RelationChecker(Load(overrides), Load([.. overrides, ControlSetting]))
        {
            DivisibleInstances = DivisibleInstances,
            Weakenings = ReadWeakenings(Path.Combine(Folder, Name + ".yaml")),
            SplitAccounts = File.Exists(splitFile) ? CampaignLoader.Load(splitFile, Catalog, overrides) : null,
        };
    }
}

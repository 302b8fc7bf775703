using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters.Systems;

/// <summary>A member of a <see cref="CoupledSystem"/> that can lose money when prices move.</summary>
/// <param name="member">The instance.</param>
internal abstract class SystemProtocol(SystemMember member)
{
    /// <summary>The share of a book from which a market is too important for a guess (assumed).</summary>
    public const double MaterialShare = 0.01;

    public SystemMember Member => member;

    /// <summary>The keys of its oracles and routers, each with its market.</summary>
    public (string Key, string Market)[] Slots { get; protected init; } = [];

    /// <summary>The value of all its positions, in dollars.</summary>
    public double Value { get; protected init; }

    /// <summary>True if it closes positions at venues.</summary>
    public bool Trades => member.HasFactors || member.HasSlot("router");

    /// <summary>The markets whose prices it needs.</summary>
    public virtual IEnumerable<string> Markets => Slots.Select(slot => slot.Market);

    public bool Uses(string market) => Markets.Contains(market);

    /// <summary>Returns true if it gives credit by the oracle that its site has for a market.</summary>
    public virtual bool LendsAgainst(string market) => Uses(market);

    /// <summary>Returns the value of the positions that follow a market, in dollars.</summary>
    public abstract double GetValue(string market);

    /// <summary>Returns true if a factor prices much of its collateral, by an oracle that must not be guessed.
    /// </summary>
    public abstract bool NeedsOracle(StarterFactor factor, StarterFactor[] factors);

    /// <summary>Adds its instances, its limits and the facts that it lacks.</summary>
    public abstract void AddTo(CampaignWriter writer, SystemWiring wiring);

    /// <summary>Returns the entry that fills its slots of one type, on a line of its own.</summary>
    /// <param name="slot">The name of the slot for a single market, such as "oracle".</param>
    /// <param name="hasFactors">True if it has one such slot for each price factor.</param>
    /// <param name="getName">Returns the instance for a market.</param>
    protected string Connect(string slot, bool hasFactors, Func<string, string> getName) => hasFactors
        ? $"\n  {slot}s: {StarterYaml.FlowMap(Slots.Select(item => $"{Quote(item.Key)}: {getName(item.Market)}"))}"
        : $"\n  {slot}: {getName(Slots[0].Market)}";
}

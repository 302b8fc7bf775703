using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>A campaign in <c>examples/templates</c>, whose marked values the user replaces.</summary>
/// <param name="Name">The name of its file, which <c>init</c> accepts.</param>
/// <param name="Subject">The decision that it supports.</param>
/// <param name="Lender">The protocol whose rules apply to a book, or null if the template takes no book.</param>
internal sealed record Template(string Name, string Subject, LendingProtocol? Lender = null)
{
    /// <summary>The name of the template that takes a book of perpetuals.</summary>
    public const string Exchange = "perps";

    /// <summary>The templates, in the order in which they are offered.</summary>
    public static IReadOnlyList<Template> All { get; } =
    [
        new("aave-v3", "The supply cap of an Aave v3 collateral", LendingProtocol.AaveV3),
        new("morpho", "A vault's cap on a Morpho Blue market", LendingProtocol.Morpho),
        new("compound", "The supply cap of a Compound collateral", LendingProtocol.Compound),
        new("maker", "The debt ceiling of a Maker (Sky) vault type", LendingProtocol.Maker),
        new(Exchange, "The margin and insurance fund of perpetual futures"),
        new("options", "The portfolio margin of an options exchange"),
        new("bridge", "The outflow limit of a multisig bridge"),
        new("rollup", "The challenge window and watchers of an optimistic rollup"),
        new("governance", "The quorum and timelock of a DAO"),
        new("treasury", "The token sales and runway of a treasury"),
    ];

    /// <summary>True if the template can take files of positions and assets.</summary>
    public bool TakesBook => Lender is not null || Name == Exchange;

    /// <summary>Returns the template with a name, or null.</summary>
    public static Template? Find(string name) => All.FirstOrDefault(template => template.Name == name);

    public override string ToString() => $"{Name,-12}{Subject}";
}

using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Starters.Systems;

/// <summary>A member that cannot be connected to a <see cref="CoupledSystem"/>.</summary>
/// <param name="Member">The member.</param>
/// <param name="Reason">A clause whose subject is the member.</param>
/// <param name="Remedy">A sentence that says how to include it.</param>
internal sealed record Omission(SystemMember Member, string Reason, string Remedy)
{
    private const string ByHand = "Add it to the campaign by hand.";

    public string Name => Member.Name;

    public bool IsProtocol => Member.Book is not null || Member.IsExchange;

    /// <summary>Returns the omission of a member that fits into no system, or null.</summary>
    public static Omission? CheckRole(SystemMember member) => member switch
    {
        { TakesTokens: true, Markets: null } => new(
            member, "takes a token as margin", "Push it with a file of markets, and name that token with --asset."),
        { Book: not null } or { Venues.Count: > 0 } => null,
        { IsExchange: true, Markets: not null, TakesTokens: false } => null,
        { IsFund: true, HoldsToken: false } => null,
        { IsBridge: true } when member.HasSlot("stake") =>
            new(member, "can be robbed only by an attack on the validators of its source chain", ByHand),
        { IsVenue: false, IsBridge: false, IsExchange: false, IsSurface: false, IsFund: false } =>
            new(member, $"is {DescribeKind(member.Instance.Kind)}", ByHand),
        { Asset: null } => new(member, "does not state its asset", "Import it again, or push it with --asset SYMBOL."),
        _ => null,
    };

    /// <summary>Returns the omissions of the members that nothing in a system would connect to.</summary>
    public static List<Omission> FindUnconnected(CoupledSystem system)
    {
        var protocols = system.Protocols.Select(CheckProtocol);
        var others = system.Members.Where(member => member.Asset is not null && !member.IsExchange)
            .Select(member => CheckUse(member, system) ?? CheckQuote(member, system));
        var routers = system.FindUnusedRouters().Select(router => new Omission(
            router, "is not the only router of all venues of one asset on one chain",
            "Protocols share one router, so push it with those venues."));

        // Leaving out a protocol or a venue can decide the fate of the later groups.
        IEnumerable<Omission?>[] groups = [protocols, others, routers];
        return groups.Select(group => group.OfType<Omission>().ToList()).FirstOrDefault(found => found.Count > 0) ?? [];
    }

    public MissingFact ToFact() => new($"{Name}, which {Reason}", $"It is left out. {Remedy}");

    private static string DescribeKind(ComponentKind kind) =>
        kind.NameWithArticle + (kind.DataInputs.Any(input => input.Name == "positions") ? " without a book" : "");

    private static Omission? CheckProtocol(SystemProtocol protocol) => protocol switch
    {
        { Slots: [] } => new(protocol.Member, "has only assets that follow USD", "Add a venue for its collateral."),
        { Slots.Length: > 1, Member.HasFactors: false } =>
            new(protocol.Member, "can have one moving price, but needs several", "Push one instance for each."),
        _ => null,
    };

    private static Omission? CheckUse(SystemMember member, CoupledSystem system)
    {
        var market = system.GetMarket(member);
        var users = system.Protocols.Where(protocol => protocol.Uses(market)).ToList();

        // An attacker also sells on chains that have no protocol.
        var isUsed = member switch
        {
            { IsFund: true } => !member.HoldsToken || market != BookAsset.DollarFactor,
            { IsBridge: true } => users.Exists(user => user.LendsAgainst(market)),
            { IsSurface: true } => users.OfType<SystemExchange>().Any(exchange => exchange.HasOptions)
                && system.FindSurface(market) == member,
            _ => users.Exists(user => system.FindBridge(market) is not null || member.Serves(user.Member.Site)),
        };
        var place = member.Chain is null ? "" : $" on {member.Chain}";
        return isUsed ? null : new(
            member, $"matches no protocol with its {member.Asset}{place}",
            $"Correct its asset{Suggest(member.Asset!, system)} or chain.{DescribeNearest(member, system)}");
    }

    private static Omission? CheckQuote(SystemMember venue, CoupledSystem system)
    {
        var market = venue.QuoteAsset is { } quote ? system.Assets.GetMarket(quote) : BookAsset.DollarFactor;
        if (system.FindBridge(market) is { } bridge)
        {
            return new(venue, $"pays in the {venue.QuoteAsset} of {bridge.Name}, so that a thief could not sell there",
                $"Register or import it with --quote {ShellCommand.Quote(venue.Asset!)}.");
        }

        return market == BookAsset.DollarFactor || system.Markets.Contains(market) || FactorNames.IsDollar(market)
            ? null
            : new(venue, $"pays in {venue.QuoteAsset}, which no protocol holds",
                $"Correct its quote{Suggest(venue.QuoteAsset!, system)}.");
    }

    /// <summary>Returns the suggestion for a symbol that no protocol has, or an empty string.</summary>
    private static string Suggest(string symbol, CoupledSystem system)
    {
        var listed = system.Books.SelectMany(book => book.Assets, (_, asset) => asset.Name);
        var traded = system.Exchanges.SelectMany(exchange => SystemExchange.ListSymbols(exchange.Member));
        string[] known = [.. listed, .. traded];
        var isKnown = known.Select(AssetSymbols.Normalise).Contains(AssetSymbols.Normalise(symbol));
        return isKnown ? "" : Suggestion.Text(symbol, known);
    }

    private static string DescribeNearest(SystemMember member, CoupledSystem system)
    {
        static IEnumerable<string> GetSymbols(SystemLender lender) => lender.Priced.Select(total => total.Asset.Name);

        var nearest = system.Lenders
            .OrderBy(lender => Suggestion.FindNearest(member.Asset!, GetSymbols(lender)) is null)
            .ThenBy(lender => lender.Member.Chain != member.Chain).FirstOrDefault();
        return nearest is null
            ? ""
            : $" {nearest.Member.Name} on {nearest.Member.Site} holds {string.Join(", ", GetSymbols(nearest))}.";
    }
}

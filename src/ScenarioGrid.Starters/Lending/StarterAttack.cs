using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters.Lending;

/// <summary>An attack that borrows against a collateral whose oracle can stay above the market in a crash.</summary>
/// <remarks>A pegged token whose oracle ignores the market needs none if its failure loss is limited.</remarks>
/// <param name="Factor">The factor of the collateral.</param>
/// <param name="Asset">The collateral.</param>
/// <param name="LoanShare">The loan per token at the oracle's lowest price, as a share of today's price.</param>
internal sealed record StarterAttack(StarterFactor Factor, BookAsset Asset, double LoanShare)
{
    /// <summary>Returns one attack for each exposed factor.</summary>
    /// <remarks>A changed asset comes first, and then the one that pays after the smallest fall.</remarks>
    public static StarterAttack[] Find(PositionBook book, IEnumerable<StarterFactor> factors, StarterQuestion question)
    {
        BookReserves[] terms = question.Proposal is { } proposal
            ? [proposal.Current, proposal.Proposed]
            : [BookReserves.Get(book)];
        double GetLtv(BookAsset asset) => terms.Max(t => ReserveFigure.MaxLtv.Compute(t, t[asset.Name])) ?? 0;
        bool IsChanged(StarterAttack attack) =>
            question.Proposal?.Assets.Contains(book.IndexOfAsset(attack.Asset.Name)) == true;

        var attacks = factors.SelectMany(factor => Find(factor, GetLtv));
        var possible = attacks.Where(attack => attack.LoanShare > 0)
            .OrderByDescending(IsChanged).ThenByDescending(attack => attack.LoanShare);
        return [.. possible.DistinctBy(attack => attack.Factor.Name)];
    }

    /// <summary>Returns the stress entry of the first attack, because a lender has only one attack asset.</summary>
    public static IEnumerable<string> Format(StarterAttack[] attacks)
    {
        if (attacks is not [var first, .. var others])
        {
            yield break;
        }

        var fall = (int)Math.Round(100 * (1 - first.LoanShare));
        yield return $"# The oracle of {Quote(first.Asset.Name)} can stay above the market. Borrowing against it "
            + $"and defaulting needs a fall of over {fall} %.";
        yield return $"- {{at: 6h, attack: stale-price-borrow, lending: lending, venue: {first.Venue}}}";
        foreach (var other in others)
        {
            yield return $"# NOT TESTED: the same attack with attackAsset: {Quote(other.Asset.Name)} and venue: "
                + $"{other.Venue}. It needs a run of its own.";
        }
    }

    private string Venue => $"{Factor.Prefix}-venue";

    private static IEnumerable<StarterAttack> Find(StarterFactor factor, Func<BookAsset, double> getLtv)
    {
        double GetLowestShare(BookAsset asset) => factor.Oracle.Type switch
        {
            OracleType.Market => 0,
            OracleType.Floor => factor.Oracle.MinPrice / factor.Price,
            _ => factor.AppearsPegged && !MajorAssets.Contains(asset) ? 0 : 1,
        };
        return factor.Assets.Select(total => total.Asset)
            .Select(asset => new StarterAttack(factor, asset, GetLowestShare(asset) * getLtv(asset)));
    }
}

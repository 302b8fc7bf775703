using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The exact figures of an exchange's book of perpetuals. They ignore liquidations and their impact.</summary>
public sealed class MarginExposure
{
    /// <summary>The number of the largest markets whose separate moves are listed.</summary>
    private const int MovedMarkets = 5;

    /// <summary>Computes the figures.</summary>
    /// <param name="loaded">A book whose markets have tiers.</param>
    /// <param name="shock">The moves of its markets, or null.</param>
    /// <param name="proposal">The changes of its terms, or null.</param>
    /// <param name="largestAccounts">The number of accounts to list.</param>
    public MarginExposure(LoadedMarginBook loaded, PriceShock? shock, MarginProposal? proposal, int largestAccounts)
    {
        ArgumentNullException.ThrowIfNull(loaded);
        Book = loaded.Book;
        Reconciliation = loaded.Reconciliation;
        Shock = shock;
        Proposal = proposal;
        Interests = Book.GetOpenInterests();
        MarketsBySize = [.. Enumerable.Range(0, Book.Markets.Count).OrderByDescending(index => Interests[index].Total)];
        AfterShock = MarginRisk.Compute(Book, shock?.Moves);
        AfterChange = proposal is null ? null : MarginRisk.Compute(proposal.Proposed, shock?.Moves);
        LargestAccounts = [.. Book.Accounts.OrderByDescending(a => Book.Evaluate(a).Value).Take(largestAccounts)];

        var moved = MarketsBySize.Where(market => Interests[market].Total > 0).Take(MovedMarkets)
            .Union(proposal?.Markets ?? []);
        Curves = [CreateCurve(market: null), .. moved.Select(market => CreateCurve(market))];
    }

    /// <summary>The relative moves of every curve.</summary>
    public static IReadOnlyList<double> Moves { get; } = [-0.5, -0.3, -0.2, -0.1, 0.1, 0.2, 0.3, 0.5];

    /// <summary>The book under its present terms.</summary>
    public MarginBook Book { get; }

    /// <summary>The comparison with the exchange's liquidation prices.</summary>
    public Reconciliation Reconciliation { get; }

    /// <summary>The moves that were asked for, or null.</summary>
    public PriceShock? Shock { get; }

    /// <summary>The changes that were asked for, or null.</summary>
    public MarginProposal? Proposal { get; }

    /// <summary>The sides of each market.</summary>
    public IReadOnlyList<OpenInterest> Interests { get; }

    /// <summary>The indices of the markets by descending value.</summary>
    public IReadOnlyList<int> MarketsBySize { get; }

    /// <summary>The figures under the present terms, after any shock.</summary>
    public MarginRisk AfterShock { get; }

    /// <summary>The figures under the proposed terms after any shock, or null without a proposal.</summary>
    public MarginRisk? AfterChange { get; }

    /// <summary>The accounts with the largest positions.</summary>
    public IReadOnlyList<MarginAccount> LargestAccounts { get; }

    /// <summary>The figures at each of <see cref="Moves"/>, for all markets together and for the main ones.</summary>
    public IReadOnlyList<(string Name, IReadOnlyList<MarginRisk> Risks)> Curves { get; }

    /// <summary>Returns the move of a market for its open risk: that of the shock, or null for the default.</summary>
    public double? GetMove(int market) => Shock?.Moves[market] is { } move and not 0 ? move : null;

    /// <summary>Returns the open risk of a market in dollars. See <see cref="OpenInterest.GetOpenRisk"/>.</summary>
    /// <param name="terms">The present or the proposed book.</param>
    /// <param name="market">The index of the market.</param>
    public double GetOpenRisk(MarginBook terms, int market)
    {
        ArgumentNullException.ThrowIfNull(terms);
        return Interests[market].GetOpenRisk(terms.Markets[market], GetMove(market));
    }

    private (string, IReadOnlyList<MarginRisk>) CreateCurve(int? market)
    {
        double[] Spread(double move) => [.. Book.Markets.Select((_, index) => index == (market ?? index) ? move : 0)];
        var name = market is { } only ? Book.Markets[only].Name : PriceShock.AllVolatile;
        return (name, [.. Moves.Select(move => MarginRisk.Compute(Book, Spread(move)))]);
    }
}

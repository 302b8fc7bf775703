using ScenarioGrid.Starters.Lending;
using Moves = System.Collections.Generic.Dictionary<string, int>;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The price moves over a day that harm the lenders of a system.</summary>
/// <remarks>They include those of each lender's own <see cref="StarterCampaign"/>. Moves are in percent, by factor.
/// </remarks>
internal sealed class LenderMoves
{
    private readonly Dictionary<SystemLender, StarterShock[]> _own;
    private readonly IReadOnlyList<SystemLender> _lenders;
    private readonly StarterFactor[] _factors;

    public LenderMoves(IReadOnlyList<SystemLender> lenders, StarterFactor[] factors)
    {
        _lenders = lenders;
        _factors = factors;
        _own = lenders.ToDictionary(lender => lender, ChooseOwnShocks);
        Crash = Array.ConvertAll(factors, ChooseShock);
    }

    /// <summary>The move of each factor that harms its largest holder.</summary>
    public StarterShock[] Crash { get; }

    /// <summary>Returns the variants of the crash in which a move is reversed, because that harms a lender too.
    /// </summary>
    /// <remarks>Borrowed tokens fall in a separate case, because their discount would offset that of collateral.
    /// </remarks>
    public IEnumerable<StarterShock[]> ListReversals()
    {
        var borrowed = Crash.Where(shock => shock is { HasDiscountCase: true, Size: > 0 });
        var discounts = borrowed.ToDictionary(shock => shock.Factor.Name, shock => shock.OppositeSize);
        return ListMoves(Crash).Skip(1).Concat(discounts.Count > 0 ? [discounts] : []).Select(Apply);
    }

    /// <summary>Returns the moves that single lenders need, today or after their largest borrowers have drawn.
    /// </summary>
    public IEnumerable<StarterShock[]> ListOwn()
    {
        var own = _lenders.SelectMany(lender => ListMoves(_own[lender])).Concat(_lenders.SelectMany(ListDrawnMoves));
        return Merge(ListMoves(Crash).Concat(own)).Select(Apply);
    }

    private static IEnumerable<Moves> ListMoves(StarterShock[] shocks) => Vary(shocks, s => s.IsOppositeHarmful);

    /// <summary>Returns the moves and their reversals. A rally cancels other crashes, as markets are correlated.
    /// </summary>
    private static IEnumerable<Moves> Vary(StarterShock[] shocks, Func<StarterShock, bool> isReversed)
    {
        yield return shocks.ToDictionary(s => s.Factor.Name, s => s.Size);
        foreach (var reversed in shocks.Where(isReversed))
        {
            var moves = shocks.ToDictionary(s => s.Factor.Name, s => reversed.IsCrash && s.IsCrash ? 0 : s.Size);
            moves[reversed.Factor.Name] = reversed.OppositeSize;
            yield return moves;
        }
    }

    /// <summary>Combines moves that agree on their common factors, because each case simulates every lender.</summary>
    private static List<Moves> Merge(IEnumerable<Moves> wanted)
    {
        var cases = new List<Moves>();
        foreach (var moves in wanted)
        {
            var index = cases.FindIndex(other => moves.All(m => other.GetValueOrDefault(m.Key, m.Value) == m.Value));
            if (index < 0)
            {
                cases.Add(moves);
            }
            else
            {
                cases[index] = cases[index].Union(moves).ToDictionary();
            }
        }

        return cases;
    }

    /// <summary>Returns the crash with some moves reversed or left out.</summary>
    private StarterShock[] Apply(Moves moves)
    {
        int GetSize(StarterShock shock) => moves.GetValueOrDefault(shock.Factor.Name, shock.Size);
        return [.. Crash.Where(shock => GetSize(shock) != 0).Select(s => GetSize(s) == s.Size ? s : s.Reverse())];
    }

    private StarterShock[] ChooseOwnShocks(SystemLender lender)
    {
        var factors = lender.Restrict(_factors);
        return Array.ConvertAll(factors, factor => StarterShock.Choose(lender.Book, factor, factors));
    }

    /// <summary>Returns the move that harms the largest holder. The opposite move may harm another lender.</summary>
    private StarterShock ChooseShock(StarterFactor factor)
    {
        var moving = Array.FindAll(_factors, other => other == factor || other.Underlying?.Name == factor.Name);
        var shocks = _lenders.OrderByDescending(lender => moving.Sum(other => lender.GetValue(other.Name)))
            .SelectMany(lender => _own[lender]).Where(shock => shock.Factor.Name == factor.Name).ToList();
        var isOppositeHarmful = shocks.Exists(shock => shock.IsOppositeHarmful || shock.Size != shocks[0].Size);
        return shocks is [var largest, ..]
            ? largest with { Factor = factor, IsOppositeHarmful = isOppositeHarmful }
            : StarterShock.CreateFall(factor);
    }

    private IEnumerable<Moves> ListDrawnMoves(SystemLender lender) =>
        Vary(_own[lender], shock => shock.CanHarmDrawnInReverse(lender.Book, _factors, lender.LossLimit));
}

using ScenarioGrid.Starters.Lending;
using Moves = System.Collections.Generic.Dictionary<string, int>;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The price shocks and the stress cases of a <see cref="SystemCampaign"/>.</summary>
/// <remarks>
/// The cases include the moves of each lender's own <see cref="StarterCampaign"/>. Those have no theft, because a theft
/// shrinks debt in the stolen token. Moves are in percent, by factor.
/// </remarks>
internal sealed class SystemCases
{
    private readonly Dictionary<SystemLender, StarterShock[]> _own;
    private readonly IReadOnlyList<SystemLender> _lenders;
    private readonly StarterFactor[] _factors;
    private readonly SystemTheft[] _thefts;

    public SystemCases(IReadOnlyList<SystemLender> lenders, StarterFactor[] factors, SystemTheft[] thefts)
    {
        _lenders = lenders;
        _factors = factors;
        _thefts = thefts;
        _own = lenders.ToDictionary(lender => lender, ChooseOwnShocks);
        Shocks = Array.ConvertAll(factors, ChooseShock);
    }

    /// <summary>The shocks of the base case.</summary>
    public StarterShock[] Shocks { get; }

    private IEnumerable<string> NoTheft => _thefts.Select(theft => $"{theft.Breach}.severity: 0");

    /// <summary>Returns the sections of the uncertainties, the assumptions and the labels.</summary>
    public IEnumerable<string> Format()
    {
        var (flashCrashes, labels) = StarterShock.ListFlashCrashes(Shocks, shock => shock.IsOppositeHarmful);
        var flashCases = FormatCases(flashCrashes.SelectMany(WithAndWithoutTheft));
        var pegs = Shocks.Where(shock => shock.AssumedDiscount is not null)
            .Select(shock => $"  {shock.Name}.size: [{shock.AssumedDiscount} %]");
        return
        [
            StarterCampaign.UncertaintiesHeading, "  cases:", .. FormatCases(ListCases()),
            .. flashCrashes.Count > 0 ? flashCases.Prepend(FlashCrash.Comment) : [],
            .. pegs.Any() ? pegs.Prepend("assumptions:  # other plausible moves") : [],
            .. labels.Count > 0 ? labels.Prepend("labels:") : [],
        ];
    }

    private static IEnumerable<string> FormatCases(IEnumerable<IEnumerable<string>> cases) =>
        cases.Select(settings => StarterYaml.FlowMap(settings)).Except(["{}"]).Select(map => $"    - {map}");

    private static Moves GetMoves(StarterShock[] shocks) => shocks.ToDictionary(s => s.Factor.Name, s => s.Size);

    /// <summary>Returns the moves and their reversals. A rally cancels other crashes, as markets are correlated.
    /// </summary>
    private static IEnumerable<Moves> Vary(StarterShock[] shocks, Func<StarterShock, bool> isReversed)
    {
        yield return GetMoves(shocks);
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
        return shocks[0] with { Factor = factor, IsOppositeHarmful = isOppositeHarmful };
    }

    private static IEnumerable<Moves> ListMoves(StarterShock[] shocks) => Vary(shocks, s => s.IsOppositeHarmful);

    private IEnumerable<Moves> ListDrawnMoves(SystemLender lender) =>
        Vary(_own[lender], shock => shock.CanHarmDrawnInReverse(lender.Book, _factors, lender.LossLimit));

    private IEnumerable<string> FormatChanges(Moves moves) =>
        from shock in Shocks
        let size = moves.GetValueOrDefault(shock.Factor.Name, shock.Size)
        where size != shock.Size
        orderby size == 0
        select $"{shock.Name}.size: {size} %";

    private IEnumerable<IEnumerable<string>> WithAndWithoutTheft(IEnumerable<string> settings) =>
        [settings, settings.Concat(NoTheft)];

    private List<IEnumerable<string>> ListCases()
    {
        var cases = new List<IEnumerable<string>>();
        if (_thefts.Length > 0)
        {
            // A crash shrinks the attacker's debt. Without the sale, the theft removes locked assets, which leaves
            // less backing than the same value of unbacked tokens does.
            var calm = Shocks.Select(shock => $"{shock.Name}.size: 0 %");
            var withdrawal = _thefts.Select(theft => $"{theft.Sale}.severity: 0");
            cases.AddRange([calm, withdrawal, withdrawal.Concat(calm)]);
        }

        IEnumerable<IEnumerable<string>> Combine(IEnumerable<Moves> shared, IEnumerable<Moves> own)
        {
            var alone = Merge((_thefts.Length > 0 ? shared.Take(1) : shared).Concat(own));
            return shared.Select(FormatChanges).Concat(alone.Select(moves => FormatChanges(moves).Concat(NoTheft)));
        }

        cases.AddRange(Combine(ListMoves(Shocks), _lenders.SelectMany(lender => ListMoves(_own[lender]))));
        cases.AddRange(StarterShock.ListDiscountCases(Shocks).SelectMany(WithAndWithoutTheft));
        var draws = _lenders.Select(l => $"{l.Member.Name}.largestBorrowerDraw: 100 %").Append("judgedBy: median");
        cases.AddRange(Combine([GetMoves(Shocks)], _lenders.SelectMany(ListDrawnMoves)).Select(c => c.Concat(draws)));
        return cases;
    }
}

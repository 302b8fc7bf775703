using System.Globalization;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The price shock of one factor in a <see cref="StarterCampaign"/>, in the direction that harms the book.
/// </summary>
/// <remarks>A fall of a borrowed asset makes accounts safer, so a campaign with only falls could pass falsely.
/// </remarks>
/// <param name="Factor">The factor.</param>
/// <param name="Size">The move in percent.</param>
/// <param name="OppositeSize">The move in the other direction, in percent.</param>
/// <param name="IsOppositeHarmful">True if that move also puts debt at risk.</param>
internal sealed record StarterShock(StarterFactor Factor, int Size, int OppositeSize, bool IsOppositeHarmful)
{
    /// <summary>The severity of the price move in the stress cases of a proposal (assumed).</summary>
    public const double StressSeverity = 1.2;

    /// <summary>The size of a fall or a rise, in percent (assumed).</summary>
    private const int Move = 30;

    /// <summary>The discount and the premium of a pegged token, in percent (assumed).</summary>
    private const int Discount = 7;

    private const int Premium = 2;

    /// <summary>The share of all debt that the opposite move must make liquidatable in order to be tried.</summary>
    private const double MinShareAtRisk = 0.01;

    /// <summary>True for a fall of a price that is not pegged.</summary>
    public bool IsCrash => !Factor.IsPegged && Size < 0;

    /// <summary>The deeper discount in percent if the oracle is fixed, and otherwise null.</summary>
    /// <remarks>It is listed as an assumption, where it replaces the default for such an oracle.</remarks>
    public string? AssumedDiscount => IgnoresDiscount && !HasDiscountCase ? DeeperDiscount : null;

    /// <summary>True if a proposal tests the move at <see cref="StressSeverity"/> with the other stresses.</summary>
    public bool IsIntensified => !HasDiscountCase || Size > 0;

    /// <summary>The deepest plausible discount in percent. The limit on the failure loss covers the rest.</summary>
    public static string DeeperDiscount => Intensify(-Discount);

    private bool IgnoresDiscount => Factor.IsPegged && Factor.Oracle.Type != OracleType.Market;

    /// <summary>True if the oracle ignores a discount, which must then be tested at its deepest.</summary>
    public bool HasDiscountCase => IgnoresDiscount && Factor.Oracle.Type != OracleType.Fixed;

    public string Name => Factor.Prefix + (Factor.IsPegged, Size < 0) switch
    {
        (false, true) => "-crash",
        (false, false) => "-rally",
        (true, true) => "-depeg",
        (true, false) => "-premium",
    };

    /// <summary>Returns a move in percent at the severity of the stress cases, which scales its logarithm.</summary>
    public static string Intensify(int percent) =>
        (100 * (Math.Pow(1 + percent / 100.0, StressSeverity) - 1)).ToString("G2", CultureInfo.InvariantCulture);

    /// <summary>Returns the settings of the stress cases that deepen the discounts which oracles ignore.</summary>
    /// <remarks>Borrowed tokens have a separate case, because their discount would offset that of collateral.</remarks>
    public static IEnumerable<IEnumerable<string>> ListDiscountCases(IEnumerable<StarterShock> shocks) => shocks
        .Where(shock => shock.HasDiscountCase)
        .GroupBy(shock => shock.Size > 0, shock => $"{shock.Name}.size: {DeeperDiscount} %");

    /// <summary>Returns the settings of the stress cases with a <see cref="FlashCrash"/>, and their labels.</summary>
    /// <remarks>Borrowed tokens have a separate case, because their fall would offset that of collateral.</remarks>
    /// <param name="shocks">All shocks.</param>
    /// <param name="isReversed">Returns true for a shock whose opposite move is tested too.</param>
    public static (List<IEnumerable<string>> Cases, List<string> Labels) ListFlashCrashes(
        IEnumerable<StarterShock> shocks, Func<StarterShock, bool> isReversed)
    {
        var falling = shocks.Where(shock => shock.Factor.IsLongTail && (shock.IsCrash || isReversed(shock))).ToList();
        var cases = falling.GroupBy(shock => shock.IsCrash, shock => shock.Name)
            .Select(names => FlashCrash.ListSettings([.. names]));
        return ([.. cases], falling.ConvertAll(shock => FlashCrash.FormatLabel(shock.Name, shock.Factor.Name)));
    }

    /// <summary>Returns true if the shock moves a factor, directly or through its peg.</summary>
    public bool Moves(StarterFactor factor) => Factor.Name == factor.Name || Factor.Name == factor.Underlying?.Name;

    /// <summary>Returns true if the opposite move would cost a fully drawn account more than a limit.</summary>
    public bool CanHarmDrawnInReverse(PositionBook book, IEnumerable<StarterFactor> factors, double limit)
    {
        // Factors that are pegged to this one move with it, so a loop between them is not exposed.
        var debts = factors.Where(Moves).Select(factor => book.GetExposedDebts(factor.Name)).ToList();
        return Enumerable.Range(0, book.Accounts.Count).Any(row =>
            -debts.Sum(exposed => exposed[row].Potential) * OppositeSize / 100 > limit);
    }

    /// <summary>Returns the entry of the price move under <c>stress</c>.</summary>
    /// <remarks>
    /// A discount that the oracle ignores stops liquidations, so it is worst from the start of the crash. One that the
    /// oracle reports causes liquidations, so it is worst once the crash has weakened the loans and the venues.
    /// </remarks>
    /// <param name="percent">The size, if it differs from <see cref="Size"/>.</param>
    public string Format(string? percent = null)
    {
        var onset = Factor.IsPegged && !IgnoresDiscount ? "12h" : "6h";
        var duration = Factor.IsPegged ? "2h" : "12h";
        var size = percent ?? Size.ToString("+0;-0", CultureInfo.InvariantCulture);
        return $"- {{at: {onset}, name: {Name}, shock: price-jump, market: {YamlText.Quote(Factor.Market)}, "
            + $"size: {size} %, fall: {duration}}}";
    }

    /// <summary>Returns the entry of the flight of liquidity that accompanies a price move.</summary>
    public string FormatFlight() =>
        $"- {{at: 6h, name: {Factor.Prefix}-flight, shock: liquidity-flight, venue: {Factor.Prefix}-venue, "
        + "halfLife: 2h}  # half of the depth leaves";

    /// <summary>Returns the move in the other direction.</summary>
    public StarterShock Reverse() => this with { Size = OppositeSize, OppositeSize = Size };

    /// <summary>Returns the fall of a factor, whose rise harms no lender.</summary>
    public static StarterShock CreateFall(StarterFactor factor) => factor.IsPegged
        ? new(factor, -Discount, Premium, IsOppositeHarmful: false)
        : new(factor, -Move, Move, IsOppositeHarmful: false);

    /// <summary>Chooses the direction that makes more debt liquidatable, or else the one that lowers equity.</summary>
    /// <param name="book">The book.</param>
    /// <param name="factor">The factor.</param>
    /// <param name="factors">All factors. Those that are pegged to this one move with it.</param>
    public static StarterShock Choose(PositionBook book, StarterFactor factor, IEnumerable<StarterFactor> factors)
    {
        var moving = factors.Where(other => other == factor || other.Underlying?.Name == factor.Name).ToList();
        var names = moving.Select(other => other.Name).ToHashSet();
        var (_, fall, rise, _) = CreateFall(factor);
        var afterFall = GetShareAtRisk(book, names, fall);
        var afterRise = GetShareAtRisk(book, names, rise);
        var isRiseWorse = Math.Max(afterFall, afterRise) >= MinShareAtRisk
            ? afterRise > afterFall
            : moving.SelectMany(other => other.Assets).Sum(total => total.Supplied - total.Borrowed) < 0;
        var isOppositeHarmful = Math.Min(afterFall, afterRise) >= MinShareAtRisk;
        var opposite = isRiseWorse ? fall : rise;
        return new StarterShock(factor, isRiseWorse ? rise : fall, opposite, isOppositeHarmful);
    }

    /// <summary>Returns the share of today's debt that a move makes newly liquidatable.</summary>
    private static double GetShareAtRisk(PositionBook book, HashSet<string> factors, int percent)
    {
        var before = book.GetPrices();
        var after = book.Assets
            .Select(asset => asset.Price * (factors.Contains(asset.Factor) ? 1 + percent / 100.0 : 1)).ToArray();
        var total = 0.0;
        var atRisk = 0.0;
        foreach (var account in book.Accounts)
        {
            var value = book.Evaluate(account, before);
            total += value.Debt;
            atRisk += !value.IsLiquidatable && book.Evaluate(account, after).IsLiquidatable ? value.Debt : 0;
        }

        return atRisk / total;
    }
}

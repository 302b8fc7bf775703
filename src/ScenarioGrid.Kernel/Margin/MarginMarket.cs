using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Margin;

/// <summary>A market of a <see cref="MarginBook"/>, with the exchange's terms for it.</summary>
/// <remarks>
/// <code>
/// margin(V) = sum over the tiers of (rate - rate of the tier before) * max(V - start, 0)
/// </code>
/// <para>Source: the margin tiers of Hyperliquid and Binance, which state the same sum as a rate and a deduction.
/// </para>
/// </remarks>
/// <param name="Name">The name, such as "BTC".</param>
/// <param name="MarkPrice">The mark price in dollars per token. It is 1 if the market has no positions.</param>
/// <param name="Factor">The price factor whose return the price follows.</param>
public sealed record MarginMarket(string Name, double MarkPrice, string Factor)
{
    /// <summary>The tiers by ascending start. There are none if the exchange's parameters state the margin.</summary>
    public IReadOnlyList<MarginTier> Tiers { get; init; } = [];

    /// <summary>The largest value of all positions on one side, in dollars. It is infinite without a cap.</summary>
    public double OpenInterestCap { get; init; } = Quantity.None;

    /// <summary>Returns true for the names of Bitcoin and Ether. All other markets are assumed to be thin.</summary>
    public static bool IsMajor(string name) =>
        "BTC".Equals(name, StringComparison.OrdinalIgnoreCase)
        || "ETH".Equals(name, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the dollars that are needed to open a position of an unsigned value.</summary>
    public double GetInitialMargin(double value) => SumTiers(value, tier => tier.InitialMargin);

    /// <summary>Returns the dollars of equity below which a position of an unsigned value is liquidated.</summary>
    public double GetMaintenanceMargin(double value) => SumTiers(value, tier => tier.MaintenanceMargin);

    /// <summary>Returns the price at which an account is liquidated if only one of its positions moves.</summary>
    /// <param name="size">The position's signed size in tokens.</param>
    /// <param name="price">Its present price.</param>
    /// <param name="freeMargin">The account's equity less its whole maintenance margin.</param>
    /// <returns>The price in dollars per token, or null if no positive price liquidates the account.</returns>
    public double? FindLiquidationPrice(double size, double price, double freeMargin)
    {
        var side = Math.Sign(size);
        var value = Math.Abs(size) * price;
        var otherEquity = freeMargin + GetMaintenanceMargin(value) - side * value;
        foreach (var (index, tier) in Tiers.Index())
        {
            var deduction = tier.MaintenanceMargin * tier.Start - GetMaintenanceMargin(tier.Start);
            var liquidationValue = (otherEquity + deduction) / (tier.MaintenanceMargin - side);
            var end = index + 1 < Tiers.Count ? Tiers[index + 1].Start : double.MaxValue;
            if (liquidationValue > tier.Start && liquidationValue <= end)
            {
                return liquidationValue / Math.Abs(size);
            }
        }

        return null;
    }

    /// <summary>Returns the index of the first invalid tier with the reason and its remedy, or null.</summary>
    public (int Tier, string Message)? FindInvalidTier()
    {
        static string Percent(double share) => FormattableString.Invariant($"{100 * share:0.####} %");
        static string Dollars(double value) => FormattableString.Invariant($"{value:N0} USD");
        foreach (var (index, tier) in Tiers.Index())
        {
            var subject = FormattableString.Invariant($"tier {index + 1} of {Name}");
            if (index == 0 && tier.Start != 0)
            {
                return (index, $"{subject} starts at {Dollars(tier.Start)}; the first tier must start at 0");
            }

            if (index > 0 && tier.Start <= Tiers[index - 1].Start)
            {
                return (index, $"{subject} starts at {Dollars(tier.Start)}, but the tier before it at "
                    + $"{Dollars(Tiers[index - 1].Start)}; each tier must start above the one before");
            }

            var before = Tiers[Math.Max(index - 1, 0)];
            if (tier.InitialMargin < before.InitialMargin || tier.MaintenanceMargin < before.MaintenanceMargin)
            {
                return (index, $"{subject} has a lower margin than the tier before it; rates must rise with the size");
            }

            if (tier.MaintenanceMargin > tier.InitialMargin)
            {
                return (index, $"the maintenance margin in {subject} is {Percent(tier.MaintenanceMargin)}, above the "
                    + $"initial margin of {Percent(tier.InitialMargin)}; lower it, or raise the initial margin");
            }
        }

        return null;
    }

    private double SumTiers(double value, Func<MarginTier, double> getRate)
    {
        var margin = 0.0;
        var previousRate = 0.0;
        for (var index = 0; index < Tiers.Count && Tiers[index].Start < value; index++)
        {
            var rate = getRate(Tiers[index]);
            margin += (rate - previousRate) * (value - Tiers[index].Start);
            previousRate = rate;
        }

        return margin;
    }
}

using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Margin;

/// <summary>One term of one market of a <see cref="MarginBook"/>.</summary>
/// <remarks>
/// A rate of the first tier also raises any lower rate of a later tier. A tier that the market lacks has no start and
/// the rates of the last tier, so giving it a start creates it.
/// </remarks>
/// <param name="Market">The name of the market.</param>
/// <param name="Term">The term.</param>
/// <param name="Tier">The index of the tier, from 0. It is 0 for the cap.</param>
public sealed record MarketSetting(string Market, MarketTerm Term, int Tier = 0)
{
    /// <summary>The largest number of tiers of a market.</summary>
    public const int MaxTiers = 32;

    /// <summary>The smallest margin rate.</summary>
    public const double MinRate = 1e-4;

    /// <summary>The largest cap or start of a tier, in dollars.</summary>
    public const double MaxAmount = 1e13;

    /// <summary>The name of the term, such as "initialMargin" or "tier2.start".</summary>
    public string TermName
    {
        get
        {
            var term = JsonNamingPolicy.CamelCase.ConvertName(Term.ToString());
            return Tier == 0 ? term : string.Create(CultureInfo.InvariantCulture, $"tier{Tier + 1}.{term}");
        }
    }

    /// <summary>The name of the exchange's parameter, such as "assets.BTC.tier2.start".</summary>
    public string Key => $"assets.{Market}.{TermName}";

    /// <summary>True for a margin rate, and false for an amount in dollars.</summary>
    public bool IsRate => Term is MarketTerm.InitialMargin or MarketTerm.MaintenanceMargin;

    /// <summary>The unit of the values.</summary>
    public UnitInfo Unit => IsRate ? Fraction.Info : Usd.Info;

    /// <summary>Returns the name of the switch that fills the cap of a market.</summary>
    public static string GetFillKey(string market) => $"assets.{market}.fillOpenInterestCap";

    /// <summary>Returns the settings of a market's cap and of its first tiers.</summary>
    public static IEnumerable<MarketSetting> List(string market, int tiers = MaxTiers)
    {
        yield return new MarketSetting(market, MarketTerm.OpenInterestCap);
        for (var tier = 0; tier < tiers; tier++)
        {
            yield return new MarketSetting(market, MarketTerm.InitialMargin, tier);
            yield return new MarketSetting(market, MarketTerm.MaintenanceMargin, tier);
            if (tier > 0)
            {
                yield return new MarketSetting(market, MarketTerm.Start, tier);
            }
        }
    }

    /// <summary>Returns a market with new values for some of its settings, whatever their order.</summary>
    public static MarginMarket Apply(MarginMarket market, IReadOnlyDictionary<MarketSetting, double> values)
    {
        ArgumentNullException.ThrowIfNull(market);
        ArgumentNullException.ThrowIfNull(values);
        double? Find(MarketTerm term, int tier) =>
            values.TryGetValue(new MarketSetting(market.Name, term, tier), out var value) ? value : null;

        double GetRate(MarketTerm term, int tier)
        {
            var today = new MarketSetting(market.Name, term, tier).GetValue(market);
            return Find(term, tier) ?? Math.Max(today, Find(term, tier: 0) ?? 0);
        }

        MarginTier CreateTier(int tier) => new(
            Find(MarketTerm.Start, tier) ?? new MarketSetting(market.Name, MarketTerm.Start, tier).GetValue(market),
            GetRate(MarketTerm.InitialMargin, tier), GetRate(MarketTerm.MaintenanceMargin, tier));

        return market with
        {
            Tiers = [.. Enumerable.Range(0, MaxTiers).Select(CreateTier).Where(tier => tier.Start < Quantity.None)],
            OpenInterestCap = Find(MarketTerm.OpenInterestCap, tier: 0) ?? market.OpenInterestCap,
        };
    }

    /// <summary>Returns the first rate that is set for a tier which neither exists nor gets a start, or null.</summary>
    /// <param name="market">The market as its file states it.</param>
    /// <param name="named">The settings of that market that are given a value.</param>
    public static (MarketSetting Setting, string Message)? FindAbsentTier(
        MarginMarket market, IReadOnlyCollection<MarketSetting> named)
    {
        ArgumentNullException.ThrowIfNull(market);
        static MarketSetting GetStart(MarketSetting rate) => rate with { Term = MarketTerm.Start };
        var rates = named.Where(setting => setting.IsRate && setting.Tier >= market.Tiers.Count);
        return rates.FirstOrDefault(rate => !named.Contains(GetStart(rate))) is { } absent
            ? (absent, $"{market.Name} has no such tier; to create it, also set its {GetStart(absent).TermName}")
            : null;
    }

    /// <summary>Returns the value in a market that has tiers. A missing cap or start is infinite.</summary>
    public double GetValue(MarginMarket market)
    {
        ArgumentNullException.ThrowIfNull(market);
        var tier = Tier < market.Tiers.Count ? market.Tiers[Tier] : market.Tiers[^1] with { Start = Quantity.None };
        return Term switch
        {
            MarketTerm.InitialMargin => tier.InitialMargin,
            MarketTerm.MaintenanceMargin => tier.MaintenanceMargin,
            MarketTerm.Start => tier.Start,
            _ => market.OpenInterestCap,
        };
    }
}

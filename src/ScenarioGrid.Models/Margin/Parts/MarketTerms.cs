using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The terms of the markets in an exchange's file, which campaigns set under assets.NAME.</summary>
/// <remarks>The properties only describe the parameters. Their values are in <see cref="AddedParameters"/>.</remarks>
internal sealed record MarketTerms
{
    /// <summary>
    /// Margin required to open a position, as a share of its value. In the first tier, it also raises any lower rate of
    /// a later tier. The default is the value in the file of markets.
    /// </summary>
    [RiskTerm(Looser.Lower, BookTerm.LiquidationThreshold, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    public double InitialMargin { get; init; }

    /// <summary>
    /// Share of a position's value that its account must keep as equity. In the first tier, it also raises any lower
    /// rate of a later tier. The default is the value in the file of markets.
    /// </summary>
    [RiskTerm(Looser.Lower)]
    public double MaintenanceMargin { get; init; }

    /// <summary>Value of a position above which the rates of the tier apply. With none, there is no such tier.
    /// </summary>
    [RiskTerm(Looser.Higher, BookTerm.LiquidationThreshold, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    public double Start { get; init; }

    /// <summary>Maximum value of the positions on each side. A cap below the present value closes none.</summary>
    [RiskTerm(Looser.Higher, IsBound = true, UsedIf = nameof(FillOpenInterestCap))]
    public double OpenInterestCap { get; init; }

    /// <summary>
    /// True if the market's positions grow until the larger side reaches openInterestCap. It is the default if the
    /// campaign writes that cap, or varies any term of the market.
    /// </summary>
    public bool FillOpenInterestCap { get; init; }

    /// <summary>Adds the parameters of the markets that a campaign names.</summary>
    public static void Add(MarginBook book, ParameterChanges changes)
    {
        foreach (var market in book.Markets.Where(book.IsNamed))
        {
            var named = MarketSetting.List(market.Name).Where(setting => book.NamedKeys.Contains(setting.Key));
            var tiers = named.Select(setting => setting.Tier + 1).Append(market.Tiers.Count).Max();
            foreach (var setting in MarketSetting.List(market.Name, tiers))
            {
                changes.Add(CreateParameter(setting, setting.GetValue(market)));
            }

            changes.Add(new ParameterInfo(
                MarketSetting.GetFillKey(market.Name), Unit: null, Low: 0, High: 1, IsInteger: true, Choices: null,
                Default: 0, typeof(MarketTerms).GetProperty(nameof(FillOpenInterestCap))!));
        }
    }

    /// <summary>Returns true if a configuration fills the cap of a market.</summary>
    public static bool IsFilled(MarginMarket market, AddedParameters settings) =>
        settings.Find(MarketSetting.GetFillKey(market.Name)) > 0;

    /// <summary>Returns a book under the terms of a configuration. Every market of the result has tiers.</summary>
    public static MarginBook Configure(MarginBook book, ClearingHouseParameters p)
    {
        var flat = new MarginTier(Start: 0, p.InitialMargin, p.InitialMargin * p.MaintenanceFraction);
        MarginMarket Apply(MarginMarket market) => book.HasTiers
            ? MarketSetting.Apply(market, FindChanges(market, p.MarketSettings))
            : market with { Tiers = [flat] };

        return book with { Markets = [.. book.Markets.Select(m => !book.HasTiers || book.IsNamed(m) ? Apply(m) : m)] };
    }

    /// <summary>Returns the errors in the terms that a configuration gives the markets.</summary>
    public static IEnumerable<(string Parameter, string Message)> Check(MarginBook book, AddedParameters settings)
    {
        foreach (var market in book.Markets.Where(book.IsNamed))
        {
            var changes = FindChanges(market, settings);
            if (MarketSetting.Apply(market, changes).FindInvalidTier() is { } invalid)
            {
                var cause = changes.Keys.Where(setting => setting.Term != MarketTerm.OpenInterestCap)
                    .MinBy(setting => Math.Abs(setting.Tier - invalid.Tier))!;
                yield return (cause.Key, invalid.Message);
            }

            var named = MarketSetting.List(market.Name).Where(setting => book.NamedKeys.Contains(setting.Key)).ToList();
            if (MarketSetting.FindAbsentTier(market, named) is { } absent)
            {
                yield return (absent.Setting.Key, absent.Message);
            }
        }
    }

    /// <summary>Returns the exact figures of the markets of a book that has tiers.</summary>
    public static IEnumerable<ExactFigure> ListFigures(MarginBook book, ClearingHouseParameters p)
    {
        const string OpenRisk = "The loss beyond their margin if new positions fill the cap at the highest leverage, "
            + "and the price then moves against them by 50 %.";
        const string Leverage = "The inverse of the first tier's initial margin.";
        const string Interest = "The value of the larger side of the market in the file of positions.";
        var markets = new Lazy<IReadOnlyList<MarginMarket>>(() => Configure(book, p).Markets);
        var interests = new Lazy<OpenInterest[]>(book.GetOpenInterests);
        foreach (var (index, market) in book.Markets.Index().Where(market => book.IsNamed(market.Item)))
        {
            ExactFigure Create(string name, string label, UnitInfo unit, string definition, Func<double?> compute) =>
                new($"{name}.{market.Name}", $"{label} ({market.Name})", unit, definition, compute) { Low = 0 };

            double? GetInterest() => interests.Value[index].LargerSide;
            double? GetLeverage() => 1 / markets.Value[index].Tiers[0].InitialMargin;
            double? GetOpenRisk() => interests.Value[index].GetOpenRisk(markets.Value[index]);

            yield return Create("openInterest", "open interest", Usd.Info, Interest, GetInterest);
            yield return Create("maxLeverage", "highest leverage", Number.Info, Leverage, GetLeverage);
            var openRisk = Create("openRisk", "open risk", Usd.Info, OpenRisk, GetOpenRisk);
            yield return openRisk with { UnboundedRemedy = "give the market an openInterestCap" };
        }
    }

    private static Dictionary<MarketSetting, double> FindChanges(MarginMarket market, AddedParameters settings)
    {
        var changes = new Dictionary<MarketSetting, double>();
        foreach (var setting in MarketSetting.List(market.Name))
        {
            if (settings.Find(setting.Key) is { } value && value != setting.GetValue(market))
            {
                changes[setting] = value;
            }
        }

        return changes;
    }

    private static ParameterInfo CreateParameter(MarketSetting setting, double value)
    {
        var (low, high) = setting.IsRate ? (MarketSetting.MinRate, 1.0) : (0.0, MarketSetting.MaxAmount);
        var property = typeof(MarketTerms).GetProperty(setting.Term.ToString())!;
        return new ParameterInfo(setting.Key, setting.Unit, low, high, IsInteger: false, Choices: null, value, property)
        {
            AllowsNone = !setting.IsRate,
            IsDefaultFromData = value < Quantity.None,
            PortKey = setting.Market,
        };
    }
}

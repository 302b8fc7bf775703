using System.Globalization;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Perpetuals;

/// <summary>The campaign that tests an exchange's own book of perpetuals, and any change of its terms.</summary>
/// <remarks>
/// All sizes are assumed, and marked so. Cases are added by valuing each account, because a total would hide one that
/// loses only if markets move apart. The crash and the squeeze always remain, because a valuation ignores liquidity.
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="proposal">The changes, or null.</param>
/// <param name="files">The names by which the campaign refers to the files.</param>
/// <param name="depths">The depths that the user gives, by price factor.</param>
/// <exception cref="FormatException">A market cannot get the price factor that it needs.</exception>
public sealed class ExchangeStarter(
    MarginBook book, MarginProposal? proposal, StarterFiles files, IReadOnlyDictionary<string, StarterDepth> depths)
{
    /// <summary>The backstop vault as a share of the book's larger side.</summary>
    private const double BackstopShare = 0.05;

    /// <summary>The share of the book's larger side that a new margin may liquidate at once.</summary>
    private const double LiquidatedShare = 0.01;

    private const string Correlation = "0.6";

    private readonly IReadOnlyList<ExchangeFactor> _factors = ExchangeFactor.List(book, proposal);
    private readonly double _largerSide = OpenInterest.Sum(book.GetOpenInterests()).LargerSide;

    private double Fund => QuantityFormat.Rounded(ExchangeLimits.FundShare * _largerSide, 2);

    private double Backstop => QuantityFormat.Rounded(BackstopShare * _largerSide, 2);

    private IEnumerable<ExchangeFactor> LongTailFactors => _factors.Where(factor => !factor.IsMajor);

    /// <summary>The thin markets that the proposal loosens and for which no depth is given.</summary>
    private IEnumerable<string> LackingDepth => _factors
        .Where(factor => factor is { IsLoosened: true, IsMajor: false } && !depths.ContainsKey(factor.Name))
        .Select(factor => factor.Name);

    /// <summary>The thin markets whose margin the proposal lowers, and in which no cap bounds new positions.</summary>
    private IEnumerable<string> LackingCap => _factors.Where(factor => factor is { IsLoosened: true, IsMajor: false })
        .Select(factor => factor.Name)
        .Where(name => proposal!.Proposed.Markets[book.IndexOfMarket(name)].OpenInterestCap is Quantity.None);

    /// <summary>Returns what the campaign lacks in order to pass, with options that can be pasted, or null.</summary>
    public string? DescribeMissing()
    {
        List<string> lines = [];
        if (LackingDepth.Any())
        {
            lines.Add($"The campaign cannot pass without the depth of {string.Join(", ", LackingDepth)}: the dollars "
                + "in the order book within 2 % of the mid price. Also check its assetClass in the campaign.");
        }

        if (LackingCap.Any())
        {
            lines.Add($"The campaign cannot pass while no cap bounds new positions in {string.Join(", ", LackingCap)}. "
                + "Give the largest open interest that you expect.");
        }

        var options = LackingDepth.Select(factor => ShellCommand.Option("--depth", factor, "AMOUNT"))
            .Concat(LackingCap.Select(name => ShellCommand.Option("--change", $"{name}.openInterestCap", "AMOUNT")));
        return lines.Count == 0 ? null : string.Join('\n', lines.Append($"Add: {string.Join(' ', options)}"));
    }

    /// <summary>Returns the YAML.</summary>
    /// <exception cref="FormatException">The proposal removes a cap, so that there is no size to simulate.</exception>
    public string Format()
    {
        if (proposal?.Changes.FirstOrDefault(IsRemovedCap) is { Setting.Market: var market })
        {
            throw new FormatException(
                $"without a cap, {market} has no size to simulate; give the largest amount that you expect as its cap");
        }

        var writer = new CampaignWriter("my-exchange", Describe())
        {
            Horizon = "3h",
            Tick = "30s",
            Advice = { "The depths, the fund and the backstop vault matter most." },
        };
        writer.Missing.AddRange(ListMissing());
        writer.Instances.AddRange(_factors.SelectMany(FormatFactor).Concat(FormatExchange()));
        writer.Correlations.AddRange(FormatCorrelations());
        writer.Stress.AddRange(FormatStress());
        writer.StressCases.AddRange(FormatCases());
        writer.Labels.AddRange(FormatLabels());
        if (proposal is not null)
        {
            writer.AddProposal(FormatValues(change => change.Current), FormatValues(change => change.Proposed));
        }

        AddQuestion(writer);
        return writer.Format();
    }

    private static bool IsRemovedCap(MarketChange change) =>
        change is { Setting.Term: MarketTerm.OpenInterestCap, Proposed: Quantity.None };

    private static string FormatValue(MarketSetting setting, double value) => value switch
    {
        Quantity.None => Quantity.NoneText,
        _ when setting.IsRate => Percent(value),
        _ when value == QuantityFormat.Rounded(value, 3) => StatedDollars(value),
        _ => ExactDollars(value),
    };

    private static string GetLabel(MarketSetting setting)
    {
        var tier = setting.Tier == 0 ? "" : string.Create(CultureInfo.InvariantCulture, $"tier {setting.Tier + 1} ");
        var term = setting.Term switch
        {
            MarketTerm.InitialMargin => "initial margin",
            MarketTerm.MaintenanceMargin => "maintenance margin",
            MarketTerm.Start => "start",
            _ => "open interest cap",
        };
        return Label(setting.Market, tier + term);
    }

    private string Describe()
    {
        var subject = proposal is null ? "The exchange is" : "The current and the proposed terms are";
        var growth = proposal?.Markets.Any(m => proposal.Proposed.Markets[m].OpenInterestCap < Quantity.None) == true
            ? "The changed markets grow to their caps. New room in a thin one has the highest leverage. "
            : "";
        return $"{subject} tested against a flash crash and a short squeeze, with an insurance fund of {Dollars(Fund)} "
            + $"and a backstop vault of {Dollars(Backstop)}. Traders add no margin. {growth}"
            + "The mark price is not manipulated, and these liquidations have no backtest.";
    }

    private IEnumerable<MissingFact> ListMissing() =>
    [
        .. LackingDepth.Select(factor => new MissingFact($"the depth of {factor}", "State it in its order book.")),
        .. LackingCap.Select(market => new MissingFact($"the open interest cap of {market}", "Propose one.")),
    ];

    private IEnumerable<string> FormatFactor(ExchangeFactor factor)
    {
        var name = factor.Prefix;
        var (volatility, assetClass) = factor.IsMajor
            ? (FactorInstances.MajorVolatility, "major")
            : (ExchangeInstances.LongTailVolatility, "long-tail");
        var (longs, shorts) = factor.Interest;
        yield return $"# {factor.Name}: longs of {Dollars(longs)} and shorts of {Dollars(shorts)} follow this price.";
        yield return $"{name}-market: {{kind: merton-jump-market, spot: {ExactDollars(factor.Price)}, "
            + $"volatility: {volatility}, assetClass: {assetClass}}}  # ASSUMED";
        yield return $"{name}-feed: {ExchangeInstances.FormatFeed($"{name}-market")}";
        var depth = depths.GetValueOrDefault(factor.Name);
        var venue = ExchangeInstances.FormatBook($"market: {name}-market", factor.Interest, depth, factor.Price);
        yield return $"{name}-book: {venue}";
        yield return "";
    }

    private IEnumerable<string> FormatExchange()
    {
        string Connect(string suffix) =>
            FlowMap(_factors.Select(factor => $"{Quote(factor.Name)}: {factor.Prefix}-{suffix}"));
        yield return "perps:";
        yield return "  kind: perpetual-margin";
        yield return $"  oracles: {Connect("feed")}";
        yield return $"  routers: {Connect("book")}";
        yield return $"  initialInsuranceFund: {Dollars(Fund)}  "
            + $"# ASSUMED: {Percent(ExchangeLimits.FundShare)} of open interest";
        yield return $"  initialBackstop: {Dollars(Backstop)}  # ASSUMED: {Percent(BackstopShare)} of open interest";
        bool AllowsLeverage(MarketChange change) =>
            change is { Loosens: true, Setting.Term: MarketTerm.InitialMargin or MarketTerm.Start };
        if (proposal?.Changes.Any(AllowsLeverage) == true)
        {
            yield return "  tradersAdapt: true  # Traders use the leverage that the proposal allows.";
        }

        yield return "  positions:";
        yield return $"    file: {Quote(files.Positions)}";
        yield return $"    assets: {Quote(files.Assets)}";
        foreach (var line in files.FormatLayout())
        {
            yield return $"    {line}";
        }
    }

    private IEnumerable<string> FormatCorrelations()
    {
        var markets = string.Join(", ", _factors.Select(factor => $"{factor.Prefix}-market"));
        return _factors.Count > 1 ? [$"- {{between: [{markets}], correlation: {Correlation}}}"] : [];
    }

    private IEnumerable<string> FormatStress()
    {
        yield return "# The stress starts at once, before ordinary moves close the riskiest positions.";
        foreach (var factor in _factors)
        {
            var name = factor.Prefix;
            yield return $"- {{at: 1m, name: {name}-move, shock: price-jump, market: {name}-market, "
                + $"size: {Percent(-factor.Move)}, fall: 40m}}";
            yield return $"- {{at: 1m, name: {name}-flight, shock: liquidity-flight, venue: {name}-book, "
                + "halfLife: 8m}  # half of the depth leaves";
        }
    }

    private IEnumerable<string> FormatCases()
    {
        var changed = _factors.Where(factor => factor.IsChanged).ToList();
        var halfDepth = changed.DefaultIfEmpty(_factors[0]).Select(factor => $"{factor.Prefix}-book.depthScale: 0.5");
        string FormatCase(IEnumerable<double> shares)
        {
            // Reports name a case by its first settings, so the markets that move come first.
            var sizes = _factors.Zip(shares, (factor, share) => (Factor: factor, Size: share * factor.Move));
            var moves = sizes.OrderBy(move => move.Size == 0).ThenBy(move => !move.Factor.IsChanged)
                .Select(move => $"{move.Factor.Prefix}-move.size: {Percent(move.Size)}");
            return $"- {FlowMap(moves.Concat(halfDepth))}";
        }

        yield return "# The crash, and then a squeeze in all markets. Every case has a thinner order book.";
        yield return $"- {FlowMap(halfDepth)}";
        yield return FormatCase(_factors.Select(_ => 1.0));
        var apart = new ExchangeMoves(proposal?.Proposed ?? book, _factors).Choose();
        if (apart.Count > 0)
        {
            yield return "# Markets move apart, so that positions in one do not hedge those in another.";
        }

        foreach (var shares in apart)
        {
            yield return FormatCase(shares);
        }

        yield return "# Gaps of half that size in both directions, which leave no time to liquidate.";
        foreach (var sign in (int[])[-1, 1])
        {
            var gaps = _factors.OrderBy(factor => !factor.IsChanged).Select(factor =>
                $"{factor.Prefix}-move.size: {Percent(sign * factor.Move / 2)}, {factor.Prefix}-move.fall: 0s");
            yield return $"- {FlowMap(gaps.Concat(halfDepth))}";
        }

        if (LongTailFactors.Any())
        {
            var settings = FlashCrash.ListSettings([.. LongTailFactors.Select(factor => $"{factor.Prefix}-move")]);
            yield return FlashCrash.Comment;
            yield return $"- {FlowMap(settings.Concat(halfDepth))}";
        }
    }

    private static string GetKey(MarketChange change) => Quote($"perps.{change.Setting.Key}");

    private IEnumerable<string> FormatLabels()
    {
        var changes = (proposal?.Changes ?? []).Select(change => $"{GetKey(change)}: {GetLabel(change.Setting)}");
        var crashes = LongTailFactors.Select(factor => FlashCrash.FormatLabel($"{factor.Prefix}-move", factor.Name));
        return changes.Concat(crashes);
    }

    private IEnumerable<string> FormatValues(Func<MarketChange, double> getValue) =>
        proposal!.Changes.Select(change => $"{GetKey(change)}: {FormatValue(change.Setting, getValue(change))}");

    private void AddQuestion(CampaignWriter writer)
    {
        var changesMargin = proposal?.Changes.Any(change => change.Setting.Term != MarketTerm.OpenInterestCap) == true;
        writer.Objectives.Add("loss: minimise perps.badDebt.es95");
        writer.Objectives.AddRange(changesMargin ? ["margin: {report: perps.requiredMargin.mean}"] : []);
        writer.Objectives.Add("liquidations: {report: perps.liquidated.mean}");
        writer.Objectives.Add("fund: {report: perps.insuranceDraw.p95}");
        writer.Objectives.Add("deleveraging: {report: perps.adlNotional.p95}");

        var limits = new ExchangeLimits("perps", _largerSide);
        writer.Limits.AddRange([limits.LimitBadDebt(Fund), limits.LimitBackstopLoss(Backstop)]);
        limits.AddLossPassedOn(writer, "lossPassedOn", ExchangeLimits.LossesPassedOn);
        if (changesMargin)
        {
            // Filled caps can double the positions that are liquidatable today.
            var allowed = 2 * MarginRisk.Compute(book).Value + LiquidatedShare * _largerSide;
            var origin = $"ASSUMED: the change may liquidate {Percent(LiquidatedShare)} of the open interest at once";
            writer.Limits.Add(new StarterLimit("perps.liquidatableAtStart.mean", $"< {Dollars(allowed)}", origin));
        }

        writer.Limits.AddRange(_factors.Where(factor => factor.IsLoosened).Select(factor =>
            new StarterLimit($"perps.lossRate.{factor.Name}.p95", "< 5 %", "ASSUMED: a share of its open interest")));
    }
}

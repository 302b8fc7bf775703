using System.Globalization;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>Writes a first campaign for a lender's book, with a market, an oracle and a venue for each price factor.
/// </summary>
/// <remarks>The text marks every value that the files do not determine as assumed.</remarks>
public sealed class StarterCampaign
{
    /// <summary>The tail loss that one point of loan-to-value is worth, as a share of the debt (assumed).</summary>
    private const double LtvWorthShare = 0.0003;

    /// <summary>The share of seized collateral that Compound v2 keeps (protocolSeizeShareMantissa).</summary>
    private const double CompoundSeizeShare = 0.028;

    /// <summary>The fall of a long-tail token against which a proposal lends more, in percent (assumed).</summary>
    private const int LongTailCrash = 50;

    private readonly StarterQuestion _question;
    private readonly PositionBook _book;
    private readonly BookExposure _exposure;
    private readonly StarterFactor[] _factors;
    private readonly StarterFiles _files;
    private readonly ProposalSettings? _proposal;
    private readonly LendingLimits _limits;
    private readonly StarterWithdrawal _withdrawal;

    private StarterCampaign(
        PositionBook book, BookExposure exposure, StarterFactor[] factors, StarterFiles files, StarterQuestion question)
    {
        _question = question;
        _book = book;
        _exposure = exposure;
        _factors = factors;
        _files = files;
        _withdrawal = StarterWithdrawal.Find(IsMaker ? null : question.Proposal);
        _limits = new LendingLimits("lending", book, question)
        {
            HasOnePair = IsMaker,
            LookAlikes = files.Imported?.LookAlikes ?? [],
        };
        if (question.Proposal is { } proposal)
        {
            var parameters = IsMaker ? ProposalSettings.MakerParameters : [];
            _proposal = new ProposalSettings(proposal, "lending", parameters) { HasCollateralFactors = IsCompoundV2 };
        }
    }

    private bool IsMaker => _question.Protocol == LendingProtocol.Maker;

    private bool IsCompoundV2 =>
        _question.Protocol == LendingProtocol.Compound && _exposure.Assets.Count(total => total.Borrowed > 0) != 1;

    /// <summary>Returns the text of the campaign, or null after reporting an error.</summary>
    /// <param name="book">The book, with one row per account.</param>
    /// <param name="files">The names of the input files, relative to the campaign.</param>
    /// <param name="marketsPath">The path from which to read the file of markets, or null if there is none.</param>
    /// <param name="problems">The collector of errors.</param>
    /// <param name="question">The protocol and the change to assess, if they are known.</param>
    /// <param name="missing">The collector of the options without which the campaign cannot pass.</param>
    /// <exception cref="IOException">The file of markets cannot be read.</exception>
    public static string? Create(
        PositionBook book, StarterFiles files, string? marketsPath, DiagnosticBag problems,
        StarterQuestion? question = null, MissingOptions? missing = null)
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentNullException.ThrowIfNull(problems);
        question ??= new StarterQuestion();
        book = question.Proposal?.Current.Book ?? book;
        var exposure = new BookExposure(book);
        var priced = question.FindPricedAssets(book).ToDictionary(asset => asset.Name);
        var totals = exposure.Assets.Where(total => priced.ContainsKey(total.Asset.Name))
            .Select(total => total with { Asset = priced[total.Asset.Name] }).ToList();
        var pegs = PegEvidence.Assess(book, totals);
        var markets = marketsPath is null ? [] : ReadMarkets(marketsPath, files.Markets!, problems);
        var factors = StarterFactor.Find(book, totals, pegs, markets, problems);
        if (factors.Length == 0)
        {
            problems.Add(files.Assets, 1, 1, "NO_EFFECT", "every asset that an account holds follows USD, so no price "
                + "can move; in the column 'follows', give a factor of its own to each asset that may lose its peg");
        }

        if (question.Protocol == LendingProtocol.Maker && factors.Length > 1)
        {
            problems.Add(files.Assets, 1, 1, "RANGE", $"the book has {factors.Length} price factors, but a vault type "
                + "of Maker has one collateral; export one vault type at a time");
        }

        foreach (var message in factors.Select(CheckOracle).OfType<string>())
        {
            problems.Add(files.Assets, 1, 1, "RANGE", message);
        }

        book = book with { Assets = [.. book.Assets.Select(asset => priced.GetValueOrDefault(asset.Name, asset))] };
        var starter = new StarterCampaign(book, exposure, factors, files, question);
        if (starter.FindObstacle() is { } obstacle)
        {
            problems.Add(files.Assets, 1, 1, "NO_EFFECT", obstacle);
        }

        missing ??= new MissingOptions();
        starter.Report(missing);
        return problems.HasErrors ? null : starter.Format(missing);
    }

    /// <summary>Returns the reason why the chosen oracle does not fit a factor, or null.</summary>
    internal static string? CheckOracle(StarterFactor factor) => factor.Oracle switch
    {
        { Type: OracleType.ExchangeRate } when !factor.HasKnownPeg =>
            $"an exchange rate needs an underlying asset, but no name, mode or price ties {factor.Name} to the dollar "
            + "or another factor; rename it in 'follows', or choose another --oracle",
        { Type: OracleType.Floor } oracle when oracle.MinPrice > factor.Price =>
            $"the floor of {factor.Name} is above its price of {ExactDollars(factor.Price)}; lower it in --oracle "
            + "or in the column 'oracle'",
        _ => null,
    };

    internal static IReadOnlyList<SpecEntry> ReadMarkets(string path, string name, DiagnosticBag problems)
    {
        using var stream = BoundedFile.OpenShared(path);
        var bytes = new byte[SpecText.MaxBytes + 1];
        var length = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        var root = SpecReader.Read(name, bytes.AsSpan(0, length), problems);
        if (GetChild(GetChild(root, "scenario"), "instances") is SpecMap { Entries.Count: > 0 } instances)
        {
            return instances.Entries;
        }

        if (root is not null)
        {
            problems.Add(root, "MISSING_KEY", "the file has no scenario.instances; write it with 'calibrate --out'");
        }

        return [];
    }

    private static SpecNode? GetChild(SpecNode? node, string key) =>
        node is SpecMap map && map.TryGet(key, out var child) ? child : null;

    private static string FormatMap(IEnumerable<KeyValuePair<string, string>> pairs) =>
        FlowMap(pairs.Select(pair => $"{Quote(pair.Key)}: {Quote(pair.Value)}"));

    /// <summary>Returns the reason why the proposal cannot be simulated under the protocol's rules, or null.</summary>
    private string? FindObstacle()
    {
        bool IsNewDebt(BookSetting cap) =>
            cap.Term == BookTerm.BorrowCap && _question.Proposal!.Current[cap.Asset!].ListedDebt == 0;
        var addsDebt = _proposal?.Risks.UnusedCaps.Any(IsNewDebt) == true;
        string? Check(BookChange change) => (_question.Protocol, change.Setting.Term) switch
        {
            (LendingProtocol.Compound, _) when addsDebt && !IsCompoundV2 =>
                "a market of Compound v3 lends one asset; assess loans in another as a market of their own",
            (LendingProtocol.Morpho, BookTerm.LiquidationBonus) =>
                "in Morpho Blue, the bonus follows from the threshold; change that instead",
            (LendingProtocol.Morpho or LendingProtocol.Compound, BookTerm.ProtocolFee) when !IsCompoundV2 =>
                "Morpho Blue and Compound v3 have no protocolFee; remove this change",
            _ => null,
        };
        return _question.Proposal?.Changes.Select(Check).OfType<string>().FirstOrDefault() ?? _proposal?.FindObstacle();
    }

    /// <summary>Reports the unknown oracles of changed or large collaterals, and the unaccepted failure losses.
    /// </summary>
    private void Report(MissingOptions missing)
    {
        var terms = _question.Proposal?.Proposed.Book ?? _book;
        var changed = GetFactors(_proposal?.Risks.Collaterals.Union(_limits.GrowingCollaterals));
        bool IsLarge(StarterFactor factor) => _exposure.DefaultLimit < factor.Assets
            .Where(total => terms.IsCollateral(terms.IndexOfAsset(total.Asset.Name))).Sum(total => total.Supplied);
        var isOnMorpho = _question.Protocol == LendingProtocol.Morpho;
        var unknown = _factors.Where(factor => factor.LacksOracle(_factors, isOnMorpho, _limits.LookAlikes));
        foreach (var factor in unknown.Where(factor => changed.Contains(factor) || IsLarge(factor)))
        {
            missing.AddOracle(factor.Name);
        }

        foreach (var (asset, loss) in _limits.ListUnaccepted())
        {
            missing.AddLoss(asset, loss);
        }
    }

    /// <summary>Returns the factors of some assets, as far as their prices move.</summary>
    private List<StarterFactor> GetFactors(IEnumerable<int>? assets) =>
        [.. _factors.IntersectBy((assets ?? []).Select(asset => _book.Assets[asset].Factor), factor => factor.Name)];

    /// <summary>Adds the alternatives to the scenario's shocks.</summary>
    /// <remarks>
    /// A proposal must pass the opposite moves too. They are listed as separate cases, because a rally among the
    /// levels of an uncertainty could replace the crash in the combined case.
    /// </remarks>
    private void AddAlternatives(CampaignWriter writer, StarterShock[] shocks)
    {
        var falling = GetFactors(_proposal?.Risks.Collaterals);
        var rising = GetFactors(_proposal?.Risks.Debts);
        if (falling.Count + rising.Count == 0 && _proposal?.Risks.Debts.Count > 0)
        {
            // The risk of a dollar loan is that of its collateral.
            falling.AddRange(shocks.Where(shock => shock.Size < 0).Take(1).Select(shock => shock.Factor));
        }

        // A collateral must fall and a debt must rise, however little debt that puts at risk today.
        var changed = falling.Union(rising).ToList();
        bool MovesAsset(StarterShock shock) => changed.Exists(shock.Moves);
        var opposite = shocks.Where(s => s.IsOppositeHarmful || (s.Size > 0 ? falling : rising).Exists(s.Moves))
            .ToList();
        var hasRally = changed.Count > 0 && opposite.Exists(shock => shock.IsCrash);
        var varied = shocks.Where(shock => opposite.Contains(shock) || (hasRally && shock.IsCrash)).ToList();
        var reversed = Array.FindAll(shocks, s => s.CanHarmDrawnInReverse(_book, _factors, _exposure.DefaultLimit));
        var discounts = StarterShock.ListDiscountCases(shocks).Select(settings => $"- {FlowMap(settings)}");
        var (flashCrashes, flashLabels) = StarterShock.ListFlashCrashes(shocks, opposite.Contains);
        var flashCases = flashCrashes.ConvertAll(settings => $"- {FlowMap(settings)}");
        flashCases.InsertRange(0, flashCases.Count > 0 ? [FlashCrash.Comment] : []);
        var withdrawals = _withdrawal.FormatCase(shocks);
        string[] cases = [.. discounts, .. FormatDraws(shocks, reversed), .. flashCases, .. withdrawals];
        var cancelled = shocks.Where(shock => shock.IsCrash && reversed.Any(other => other.IsCrash));
        var flashing = shocks.Where(shock => shock.IsCrash && shock.Factor.IsLongTail);
        var resized = varied.Union(reversed).Union(cancelled).Union(flashing);
        writer.Labels.AddRange([.. FormatLabels(resized), .. flashLabels]);
        if (changed.Count == 0)
        {
            writer.StressCases.AddRange(cases);
            writer.Assumptions.AddRange(FormatAssumptions(shocks, opposite));
            return;
        }

        static string GetDepth(StarterFactor factor) => $"{factor.Prefix}-venue.depthScale";
        string FormatCase(StarterShock shock)
        {
            var depths = changed.Where(shock.Moves).Select(factor => $", {GetDepth(factor)}: 0.5");
            var move = MovesAsset(shock)
                ? $"{shock.Name}.size: {StarterShock.Intensify(shock.OppositeSize)} %{string.Concat(depths)}"
                : $"{shock.Name}.size: {shock.OppositeSize} %";
            return $"- {{{move}{FormatUnmoved(shocks, shock)}}}";
        }

        var intensified = shocks.Where(shock => shock.IsIntensified && MovesAsset(shock));
        var severity = StarterShock.StressSeverity.ToString(CultureInfo.InvariantCulture);
        writer.Uncertainties.AddRange(changed.Select(factor => $"{GetDepth(factor)}: [0.5]"));
        writer.Uncertainties.AddRange(intensified.Select(shock => $"{shock.Name}.severity: [{severity}]"));
        writer.StressCases.AddRange([.. opposite.Select(FormatCase), .. cases]);
        writer.Assumptions.AddRange(FormatAssumptions(shocks.Except(varied), []));
    }

    /// <summary>Returns the settings that cancel other crashes during a rally, because markets are correlated.
    /// </summary>
    private static string FormatUnmoved(StarterShock[] shocks, StarterShock reversed)
    {
        var unmoved = shocks.Where(other => other != reversed && reversed.IsCrash && other.IsCrash);
        return string.Concat(unmoved.Select(other => $", {other.Name}.size: 0 %"));
    }

    private static string[] FormatDraws(StarterShock[] shocks, StarterShock[] reversed)
    {
        static string FormatDraw(string moves) =>
            $"- {{{moves}lending.largestBorrowerDraw: 100 %, judgedBy: median}}";

        // The move comes first, because a headline shows only the start of a long label.
        var moves = reversed.Select(s => $"{s.Name}.size: {s.OppositeSize} %{FormatUnmoved(shocks, s)}, ");
        return
        [
            "# The largest borrowers of each price factor draw to the maximum LTV, within caps and cash.",
            .. moves.Append("").Select(FormatDraw),
        ];
    }

    /// <summary>Returns the other plausible sizes of shocks.</summary>
    private static List<string> FormatAssumptions(IEnumerable<StarterShock> shocks, List<StarterShock> opposite)
    {
        var lines = new List<string>();
        foreach (var shock in shocks)
        {
            var reversed = opposite.Contains(shock) ? shock.OppositeSize.ToString(CultureInfo.InvariantCulture) : null;
            var sizes = new[] { reversed, shock.AssumedDiscount }.OfType<string>().ToList();
            if (sizes.Count > 0)
            {
                lines.Add($"{shock.Name}.size: [{string.Join(", ", sizes.Select(size => $"{size} %"))}]");
            }
        }

        return lines;
    }

    private IEnumerable<string> FormatLabels(IEnumerable<StarterShock> varied) =>
    [
        .. varied.Select(shock => $"{shock.Name}.size: {Label(shock.Factor.Name, "price change")}"),
        .. _proposal?.Labels ?? [],
        "lending.largestBorrowerDraw: Largest borrower's credit drawn",
    ];

    private StarterShock ChooseShock(StarterFactor factor)
    {
        var shock = StarterShock.Choose(_book, factor, _factors);
        var isExposed = shock.IsCrash && GetFactors(_proposal?.Risks.LoosenedCollaterals).Contains(factor);
        return isExposed && factor.IsLongTail ? shock with { Size = -LongTailCrash } : shock;
    }

    private string Format(MissingOptions missing)
    {
        var shocks = Array.ConvertAll(_factors, ChooseShock);
        var attacks = StarterAttack.Find(_book, _factors, _question);
        var writer = CreateWriter();
        writer.Missing.AddRange(missing.Oracles.Select(MissingOptions.AskForOracle));
        writer.Instances.AddRange(FormatChain());
        var instances = _factors.Select(factor => new FactorInstances(factor, _question, _files.Imported));
        writer.Instances.AddRange(instances.SelectMany(factor => factor.Format()));
        writer.Instances.AddRange(["", "lending:", .. FormatLender(attacks).Select(line => $"  {line}")]);
        writer.Correlations.AddRange(FormatCorrelations(_factors));
        writer.Stress.AddRange(shocks.SelectMany(shock => new[] { shock.Format(), shock.FormatFlight() }));
        writer.Stress.AddRange([.. _withdrawal.Stress, .. StarterAttack.Format(attacks)]);
        AddAlternatives(writer, shocks);
        AddConfigurations(writer);
        AddQuestion(writer);
        return writer.Format();
    }

    private CampaignWriter CreateWriter()
    {
        var question = _proposal is not null
            ? "The current and the proposed terms are tested against a day of large price moves."
            : "Does the lender get through large price moves, and would a lower liquidation threshold help?";
        var description = $"{question} Borrowers are assumed not to defend their positions.";
        var writer = new CampaignWriter(_files.Imported?.CampaignName ?? "my-lender", description)
        {
            Horizon = "24h",
            Tick = "6m",
            Advice =
            {
                "The depth of the venues usually matters most. To use quotes, replace depthAt2Percent by, for example,",
                "depth: {file: quotes.csv, sell: WETH, buy: USDC}.",
            },
        };
        writer.Includes.AddRange(new[] { _files.Imported?.File, _files.Markets }.OfType<string>());
        return writer;
    }

    /// <summary>Returns a chain whose gas is paid in ETH, with a market for ETH if the book has none.</summary>
    private string[] FormatChain()
    {
        var ether = _factors.Where(factor => factor.Prefix.EndsWith("eth", StringComparison.Ordinal))
            .Where(factor => FactorNames.IsMajor(factor.Name) || factor.Price >= FactorNames.MinMajorPrice)
            .MinBy(factor => factor.Prefix.Length);
        var market = ether is null ? "gas-token" : Quote(ether.Market);
        var chain = $"chain: {{kind: proof-of-stake-chain, market: {market}}}  # ASSUMED";
        return ether is null ? ["gas-token: {kind: gbm-market, spot: 3000 USD}  # ASSUMED", chain] : [chain];
    }

    private List<string> FormatLender(StarterAttack[] attacks)
    {
        var oracles = IsMaker ? $"oracle: {_factors[0].Prefix}-feed" : $"oracles: {FormatSlots("feed")}";
        var routers = IsMaker ? $"router: {_factors[0].Prefix}-venue" : $"routers: {FormatSlots("venue")}";
        List<string> lines = _files.Imported is { } imported
            ? [$"# Its rules and its book are in {imported.File}."]
            : [.. FormatRules().Split('\n')];
        lines.AddRange(["chain: chain", oracles, $"{routers}  # where liquidators sell the collateral"]);
        lines.Add("policy: passive  # ASSUMED: borrowers do not defend their positions");
        if (_proposal is { Risks.RaisesThreshold: true })
        {
            lines.Add("borrowersAdapt: true  # Borrowers use the higher threshold. Without this it seems free.");
        }

        lines.AddRange(_withdrawal.LenderKeys);
        var caps = _proposal?.OtherFilledCaps.ToLookup(cap => cap.Asset!, cap => $"fill{cap.Term}: true");
        if (caps is { Count: > 0 })
        {
            var assets = FlowMap(caps.Select(switches => $"{Quote(switches.Key)}: {FlowMap(switches)}"));
            lines.Add($"assets: {assets}  # Few loans use the changed terms yet, so new ones are added.");
        }

        if (attacks.Length > 0 && !IsMaker)
        {
            lines.Add($"attackAsset: {Quote(attacks[0].Asset.Name)}");
        }

        if (_files.Imported is null)
        {
            lines.AddRange(["positions:", $"  file: {Quote(_files.Positions)}", $"  assets: {Quote(_files.Assets)}"]);
        }

        return [.. lines, .. FormatOptions()];
    }

    private string FormatRules()
    {
        const string Pooled = "kind: cdp-lending\nrules: ";
        return _question.Protocol switch
        {
            LendingProtocol.AaveV3 => Pooled + "aave-3.6  # ASSUMED: older deployments follow aave-3.0",
            LendingProtocol.Morpho => Pooled + "morpho-blue",
            LendingProtocol.Maker => "kind: maker-lending",
            LendingProtocol.Compound when !IsCompoundV2 =>
                "kind: compound-lending  # ASSUMED to be Compound v3, because the accounts owe a single asset",
            LendingProtocol.Compound => $"{Pooled}compound-v2\n{FormatCompoundFee()}",
            _ => "kind: cdp-lending  # ASSUMED to follow Aave 3.6; set 'rules' for another protocol or version",
        };
    }

    /// <summary>Returns the protocol's share of the bonus, which is the same for all assets in Compound v2.</summary>
    private string FormatCompoundFee()
    {
        if (_book.Assets.Any(asset => asset.ProtocolFee is not null))
        {
            return "# The protocol's share of the bonus is in the file of assets.";
        }

        var bonus = _book.Assets.Max(asset => asset.Bonus);
        var share = Math.Round(Math.Min(1, CompoundSeizeShare * (1 + bonus) / bonus), 4);
        return $"protocolFee: {Percent(share)}  # ASSUMED: every market keeps 2.8 % of the seized collateral";
    }

    private string FormatSlots(string suffix) =>
        FormatMap(_factors.Select(factor => KeyValuePair.Create(factor.Name, $"{factor.Prefix}-{suffix}")));

    private IEnumerable<string> FormatOptions()
    {
        var options = _files.Options;
        var modes = options.ModesName is { } name && _files.Imported is null ? $"modes: {Quote(name)}" : null;
        return _files.FormatLayout().Prepend(modes).OfType<string>().Concat(_proposal?.Additions ?? [])
            .Select(line => $"  {line}");
    }

    internal static IEnumerable<string> FormatCorrelations(StarterFactor[] factors)
    {
        // The pairs of two fitted markets have their correlations in the file of the markets.
        var free = factors.Where(factor => !factor.IsPegged)
            .ToLookup(factor => factor.FittedMarket is not null, factor => Quote(factor.Market));
        var mixedPairs = free[true].SelectMany(_ => free[false], (fitted, other) => $"{fitted}, {other}");
        var groups = free[false].Count() > 1 ? mixedPairs.Prepend(string.Join(", ", free[false])) : mixedPairs;
        return groups.Select(markets => $"- {{between: [{markets}], correlation: 0.7}}");
    }

    /// <summary>Returns the liquidation ratio, which Maker uses in place of a threshold.</summary>
    private static string Ratio(double threshold) => (1 / threshold).ToString("G8", CultureInfo.InvariantCulture);

    private void AddConfigurations(CampaignWriter writer)
    {
        if (_proposal is null)
        {
            writer.Configurations.AddRange(FormatCuts() is { } cuts ? [cuts] : []);
            return;
        }

        writer.AddProposal(_proposal.Current, _proposal.Proposed);
        writer.Configurations.AddRange(
            _proposal.Sweep.Select(caps => $"sweep:  # Larger caps show where the limit breaks.\n  {caps}"));
    }

    private string? FormatCuts()
    {
        var collateral = _factors.SelectMany(factor => factor.Assets).Where(total => total.Asset.Threshold > 0.05)
            .Where(total => total.Supplied > 0).MaxBy(total => total.Supplied);
        if (IsMaker && collateral?.Asset.Threshold is { } now)
        {
            return $$"""
                sweep:
                  lending.liquidationRatio: [{{Ratio(now)}}, {{Ratio(now / 1.05)}}, {{Ratio(now / 1.1)}}]
                current: {lending.liquidationRatio: {{Ratio(now)}}}
                """;
        }

        var cut = collateral is null ? null : Quote($"lending.assets.{collateral.Asset.Name}.thresholdCut");
        return cut is null ? null : $$"""
            sweep:  # percentage points off the threshold of the largest volatile collateral
              {{cut}}: [0 %, 2 %, 5 %]
            current: {{{cut}}: 0 %}
            change:
              {{cut}}: {step: 3 points}  # ASSUMED: the largest cut in one proposal
            """;
    }

    private void AddQuestion(CampaignWriter writer)
    {
        var changesLtv = _question.Proposal?.Changes.Any(change =>
            change is { Setting.Term: BookTerm.Ltv or BookTerm.LiquidationThreshold, Current: > 0, Proposed: > 0 });
        writer.Objectives.Add("loss: minimise lending.badDebt.es95");
        if (changesLtv != false)
        {
            var worth = Dollars(Math.Max(1, LtvWorthShare * _exposure.Debt));
            writer.Objectives.AddRange(["ltv:", "  maximise: lending.capitalEfficiency.mean"]);
            writer.Objectives.Add($"  worth: {worth} per point  # ASSUMED: 0.03 % of the debt");
        }

        writer.Objectives.AddRange(_question.Proposal is null
            ? ["disruption: minimise lending.liquidatableAtOnce"]
            : ["liquidations: {report: lending.liquidated.mean}", "penalties: {report: lending.bonusPaid.mean}"]);
        writer.Limits.Add(_limits.LimitBadDebt(_files.Imported?.RealisedBadDebt ?? 0));
        writer.Limits.AddRange([.. _limits.LimitLossRates(), .. _limits.LimitFailureLosses(), .. _withdrawal.Limits]);
        if (_proposal is { Risks.CutsThreshold: true })
        {
            // Bad debt does not show the cost of a threshold cut to borrowers.
            var bound = $"< {Dollars(0.01 * _exposure.Debt)}";
            writer.Limits.Add(new StarterLimit("lending.liquidatableAtOnce", bound, "ASSUMED: 1 % of the debt"));
        }
    }
}

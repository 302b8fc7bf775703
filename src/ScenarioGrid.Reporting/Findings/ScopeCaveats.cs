using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using static ScenarioGrid.Reporting.Summary.FindingTopic;
using static ScenarioGrid.Reporting.Summary.LabelledFinding;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The findings on what a run assumes, and on what it does not test.</summary>
internal sealed class ScopeCaveats(ReportData data, EvaluatedCell cell)
{
    private static readonly string[] FixedOracles = ["fixed-price-oracle", "exchange-rate-oracle", "discount-oracle"];

    /// <summary>The rules that were compared with the protocols' contracts (docs/validation.md).</summary>
    private static readonly string[] CheckedRules = ["aave-3.0", "aave-3.6", "morpho-blue"];

    private readonly Campaign _campaign = data.Campaign;
    private readonly ProposedChange? _change = ProposedChange.Find(data);

    private IEnumerable<InstanceSpec> Lenders => _campaign.Instances.Where(spec => spec.Kind.Family == Family.Lending);

    public IEnumerable<LabelledFinding> List() =>
        [.. ListInputs(), .. ListLending(), .. ListChangeRisks(), .. ListTactics(), .. ListOtherRisks()];

    private static IEnumerable<string> GetLinks(InstanceSpec spec) => spec.Slots.Values.SelectMany(names => names);

    /// <summary>Returns one finding about several instances, or none if there is no instance.</summary>
    private static LabelledFinding[] ForAll(IEnumerable<InstanceSpec> instances, LabelledFinding finding) =>
        string.Join(", ", instances.Select(spec => spec.Name)) is { Length: > 0 } names
            ? [finding with { Subject = names, Detail = $"{finding.Detail} Applies to {names}.".TrimStart() }]
            : [];

    private double? GetValue(InstanceSpec spec, string parameter) => spec.Kind.IndexOf(parameter) is >= 0 and var index
        ? new ScenarioInputs(_campaign, cell.Settings).GetValue($"{spec.Name}.{parameter}", spec.Values[index])
        : null;

    private string? GetChoice(InstanceSpec spec, string parameter) => GetValue(spec, parameter) is { } value
        ? spec.Kind.Parameters[spec.Kind.IndexOf(parameter)].Choices?[(int)value]
        : null;

    private IEnumerable<LabelledFinding> ListInputs()
    {
        foreach (var input in _campaign.Inputs)
        {
            if (input.Summary.IsOneHistory)
            {
                const string Text = "The replayed data is one history; intervals omit its uncertainty";
                yield return Caveat(FindingCode.OneHistory, Assumed, Text).About(input.Name);
            }

            if (DataNotes.IsMerged(input))
            {
                var text = $"Merging the accounts of {input.Name} can hide small amounts";
                yield return Caveat(FindingCode.AccountsMerged, Background, text).About(input.Name);
            }
        }

        foreach (var warning in _campaign.Warnings)
        {
            var topic = warning.Code switch
            {
                "ASSUMPTION" => Assumed,
                GroupAxes.UnscaledCode => Warning,
                _ => Background,
            };
            var parts = warning.Message.Split("; ", 2);
            var advice = parts is [_, var remedy] ? $"{Prose.Capitalise(remedy)}." : "";
            yield return Caveat(FindingCode.InputWarning, topic, parts[0], advice: advice).About(warning.Code);
        }
    }

    private List<LabelledFinding> ListLending()
    {
        var instances = _campaign.Instances;
        List<LabelledFinding> findings = [];
        void Add(
            IEnumerable<InstanceSpec> owners, FindingCode code, FindingTopic topic, string text, string detail = "") =>
            findings.AddRange(ForAll(owners, Caveat(code, topic, text, detail)));

        Add(instances.Where(spec => spec.FilledCaps.Any()), FindingCode.CapsFilled, Assumed,
            "Loans grow until each cap is full");
        var used = instances.IntersectBy(Lenders.SelectMany(GetLinks), spec => spec.Name).ToList();
        var oracles = used.Where(spec => FixedOracles.Contains(spec.Kind.Name));
        FindingTopic GetTopic(InstanceSpec feed) => _change?.ConcernsOracle(feed.Name) == false ? Background : Assumed;
        foreach (var alike in oracles.GroupBy(GetTopic))
        {
            Add(alike, FindingCode.OracleIgnoresMarket, alike.Key, "Size of a depeg, which the oracle ignores",
                "A discount triggers no liquidation, so the loss depends on the discount that is assumed.");
        }

        var venues = used.Where(spec => spec.Kind.IndexOf("depthAt2Percent") >= 0 && spec.Inputs.Count == 0);
        Add(DataNotes.Create(_campaign).Any() ? venues : [], FindingCode.DepthAssumed, Assumed, "Market depth",
            "It is not fitted to quotes, and determines what liquidations recover.");
        string[] switches = [WellKnownNames.Parameters.BorrowersAdapt, WellKnownNames.Parameters.TradersAdapt];
        Add(instances.Where(spec => switches.Any(name => GetValue(spec, name) > 0)), FindingCode.PositionsAdapted,
            Assumed, "Users have already adjusted their positions to the terms",
            "The figures do not describe the time just after a change.");
        Add(Lenders.Where(spec => GetChoice(spec, "policy") == "passive"), FindingCode.PassiveBorrowers, Background,
            "Borrowers never repay or add collateral");
        foreach (var alike in Lenders.GroupBy(spec => GetChoice(spec, "rules") ?? spec.Kind.Name))
        {
            var verb = CheckedRules.Contains(alike.Key) ? "have been" : "have not been";
            Add(alike, FindingCode.LendingRules, Background,
                $"The rules \"{alike.Key}\" {verb} compared with a protocol's contracts");
        }

        return findings;
    }

    private IEnumerable<LabelledFinding> ListChangeRisks()
    {
        if (_change is null)
        {
            yield break;
        }

        foreach (var asset in _change.Books.SelectMany(FindListingsWithoutManipulation).Distinct())
        {
            yield return Caveat(FindingCode.ManipulationNotTested, NotTested, $"Manipulation of the price of {asset}")
                .About(asset);
        }

        var rates = _change.Axes.Where(axis => axis.Field.StartsWith("rate", StringComparison.Ordinal));
        var affected = Lenders.Where(spec => rates.Any(axis => axis.HasOwner(spec.Name)));
        if (_change.Assets.Any(asset => asset is { ChangesRates: true, IsListing: false })
            || affected.Any(spec => GetValue(spec, "depositRunSpeed") == 0))
        {
            const string Text = "A run on deposits, and the lasting effects of the new rates";
            yield return Caveat(
                FindingCode.RatesNotTested, NotTested, Text, "The figures do not forecast how demand responds.");
        }
    }

    /// <summary>Returns the new collaterals whose oracle, or a source of it, no attack manipulates.</summary>
    private IEnumerable<string> FindListingsWithoutManipulation((InstanceSpec Lender, BookComparison Comparison) book)
    {
        var instances = _campaign.Instances;
        var targets = instances.Where(spec => spec.Kind.Name == "twap-manipulation").SelectMany(GetLinks).ToHashSet();
        bool IsManipulated(string name) => instances.Any(spec => spec.Name == name && spec.Kind.Family == Family.Oracles
            && (targets.Contains(name) || GetLinks(spec).Any(IsManipulated)));
        foreach (var asset in ChangedAsset.List(book.Comparison).Where(asset => asset.IsListing))
        {
            var slot = $"{FactorPricing.OraclesKey}.{asset.Proposed.Asset.Factor}";
            var oracles = book.Lender.Slots.GetValueOrDefault(slot) ?? [];
            if (book.Comparison.Proposed.GetOpenModes(asset.Index).Any() && !oracles.Any(IsManipulated))
            {
                yield return asset.Name;
            }
        }
    }

    private IEnumerable<LabelledFinding> ListTactics()
    {
        var searches = data.Outcome.Evidence.TacticSearches.Where(search => search.Cell == cell.Index)
            .ToLookup(search => search.Attack);
        foreach (var attack in _campaign.Instances.Where(spec => spec.Kind.IsAttack))
        {
            var name = Prose.Quote(attack.Name);
            if (searches[attack.Name].All(search => search.TacticsTried == 0))
            {
                const string Detail = "The result rests on no search, so another tactic may breach a limit.";
                yield return Caveat(FindingCode.TacticsNotSearched, NotTested, $"Other tactics of {name}", Detail)
                    .About(attack.Name);
            }
            else if (attack.PinnedTactics.Count > 0)
            {
                var pinned =
                    Prose.List(attack.PinnedTactics.Select(key => key == WellKnownNames.Onset ? "onset" : key));
                yield return Caveat(FindingCode.TacticsPinned, NotTested, $"Another {pinned} of {name}")
                    .About(attack.Name);
            }

            if (searches[attack.Name].Sum(search => search.TacticsFailed) is > 0 and var failed)
            {
                var text = $"{Prose.Count(failed, "tactic")} of {name} (simulation error)";
                yield return Caveat(FindingCode.TacticsFailed, NotTested, text).About(attack.Name)
                    .With("tactics", failed);
            }
        }
    }

    private IEnumerable<LabelledFinding> ListOtherRisks()
    {
        if (_campaign.Instances.Any(spec => spec.Kind.Family is Family.Chains or Family.Rollups)
            && _campaign.Shocks.All(shock => shock.Kind.Name != WellKnownNames.Kinds.ChainHalt))
        {
            yield return Caveat(FindingCode.HaltNotTested, NotTested, "A halt of the chain");
        }

        if (cell.StressCases.Count == 0)
        {
            yield return Caveat(FindingCode.StressNotTested, NotTested, "Shocks larger than those above");
        }

        var cases = _campaign.StressCases.All;
        var listed = cases.Where(c => c is { Settings: not null, Uncertainty: < 0 }).ToList();
        if (cases.Any(c => c.Settings is null) && listed is [var first, .. var others])
        {
            var name = Prose.Quote(StressCaseText.GetPhrase(_campaign, first.Name));
            var rest = others.Count > 0 ? $" or {Prose.Count(others.Count, "other case")}" : "";
            var text = $"All stresses combined with {name}{rest}";
            yield return Caveat(
                FindingCode.CasesNotCombined, NotTested, text,
                "The case with all uncertainties at their worst leaves out the entries under uncertainties.cases.",
                "List a combination there to test it.");
        }

        var books = _campaign.Instances.SelectMany(spec => spec.Kind.Data).OfType<PositionBook>();
        if (books.SelectMany(book => book.Assets).Any(asset => asset.Factor == BookAsset.DollarFactor))
        {
            const string Detail = "Assets that follow USD and have no oracle keep their price.";
            yield return Caveat(FindingCode.DepegNotTested, NotTested, "Stablecoin depeg", Detail);
        }

        var omissions = _campaign.Limits.Select(limit => _campaign.Measures[limit.Measure].Figure?.Caveat);
        foreach (var omission in omissions.OfType<string>().Distinct())
        {
            yield return Caveat(FindingCode.OutsideFigure, NotTested, omission);
        }

        yield return Caveat(
            FindingCode.NotValidated, Background,
            "Losses and attacks are model results whose probabilities are not validated",
            "Only price models, Maker's ETH-B liquidations, theft rates and a few losses were backtested, with mixed "
            + "results.");
    }
}

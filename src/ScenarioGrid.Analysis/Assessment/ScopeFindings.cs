using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Analysis.Assessment.Caveats;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings on what a run assumes, and on what it does not test.</summary>
internal sealed class ScopeFindings(Caveats run)
{
    private static readonly string[] FixedOracles = ["fixed-price-oracle", "exchange-rate-oracle", "discount-oracle"];

    /// <summary>The rules that were compared with the protocols' contracts (docs/validation.md).</summary>
    private static readonly string[] CheckedRules = ["aave-3.0", "aave-3.6", "morpho-blue"];

    private readonly Campaign _campaign = run.Campaign;

    private IEnumerable<InstanceSpec> Lenders => _campaign.Instances.Where(spec => spec.Kind.Family == Family.Lending);

    public IEnumerable<Finding> List() =>
        [.. ListInputs(), .. ListLending(), .. ListChangeRisks(), .. ListTactics(), .. ListOtherRisks()];

    private static IEnumerable<string> GetLinks(InstanceSpec spec) => spec.Slots.Values.SelectMany(names => names);

    /// <summary>Returns one finding about several instances, or none if there is no instance.</summary>
    private static Finding[] ForAll(IEnumerable<InstanceSpec> instances, FindingCode code) =>
        string.Join(", ", instances.Select(spec => spec.Name)) is { Length: > 0 } names ? [Note(code, names)] : [];

    private double? GetValue(InstanceSpec spec, string parameter) => spec.Kind.IndexOf(parameter) is >= 0 and var index
        ? new ScenarioInputs(_campaign, run.Cell.Settings).GetValue($"{spec.Name}.{parameter}", spec.Values[index])
        : null;

    private string? GetChoice(InstanceSpec spec, string parameter) => GetValue(spec, parameter) is { } value
        ? spec.Kind.Parameters[spec.Kind.IndexOf(parameter)].Choices?[(int)value]
        : null;

    private IEnumerable<Finding> ListInputs()
    {
        foreach (var input in _campaign.Inputs)
        {
            if (input.Summary.IsOneHistory)
            {
                yield return Note(FindingCode.OneHistory, input.Name);
            }

            if (input.Summary.GetFigure("rows") < input.Summary.GetFigure("borrowers"))
            {
                yield return Note(FindingCode.AccountsMerged, input.Name);
            }
        }

        foreach (var warning in _campaign.Warnings)
        {
            var severity = warning.Code == GroupAxes.UnscaledCode ? FindingSeverity.Warning : FindingSeverity.Info;
            yield return new(FindingCode.InputWarning, severity) { Subject = warning.Code, Parent = warning.Message };
        }
    }

    private List<Finding> ListLending()
    {
        var instances = _campaign.Instances;
        List<Finding> findings = [.. ForAll(instances.Where(spec => spec.FilledCaps.Any()), FindingCode.CapsFilled)];
        var used = instances.IntersectBy(Lenders.SelectMany(GetLinks), spec => spec.Name).ToList();
        var oracles = used.Where(spec => FixedOracles.Contains(spec.Kind.Name));
        var byConcern = oracles.GroupBy(feed => run.Change?.ConcernsOracle(feed.Name));
        findings.AddRange(byConcern.SelectMany(alike => ForAll(alike, FindingCode.OracleIgnoresMarket)));

        var hasBook = _campaign.Inputs.Any(input => input.Summary.GetFigure("borrowers") > 0);
        var venues = used.Where(spec => hasBook && spec.Kind.IndexOf("depthAt2Percent") >= 0 && spec.Inputs.Count == 0);
        findings.AddRange(ForAll(venues, FindingCode.DepthAssumed));

        string[] switches = [WellKnownNames.Parameters.BorrowersAdapt, WellKnownNames.Parameters.TradersAdapt];
        var adapted = instances.Where(spec => switches.Any(name => GetValue(spec, name) > 0));
        findings.AddRange(ForAll(adapted, FindingCode.PositionsAdapted));
        var passive = Lenders.Where(spec => GetChoice(spec, "policy") == "passive");
        findings.AddRange(ForAll(passive, FindingCode.PassiveBorrowers));
        foreach (var alike in Lenders.GroupBy(spec => GetChoice(spec, "rules") ?? spec.Kind.Name))
        {
            var finding = ForAll(alike, FindingCode.LendingRules)[0] with { Parent = alike.Key };
            findings.Add(finding.With("isCompared", CheckedRules.Contains(alike.Key) ? 1 : 0));
        }

        return findings;
    }

    private IEnumerable<Finding> ListChangeRisks()
    {
        if (run.Change is not { } change)
        {
            yield break;
        }

        foreach (var asset in change.Books.SelectMany(FindListingsWithoutManipulation).Distinct())
        {
            yield return Note(FindingCode.ManipulationNotTested, asset);
        }

        var rates = change.Axes.Where(axis => axis.Field.StartsWith("rate", StringComparison.Ordinal));
        var affected = Lenders.Where(spec => rates.Any(axis => axis.HasOwner(spec.Name)));
        if (change.Assets.Any(asset => asset is { ChangesRates: true, IsListing: false })
            || affected.Any(spec => GetValue(spec, "depositRunSpeed") == 0))
        {
            yield return Note(FindingCode.RatesNotTested);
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

    private IEnumerable<Finding> ListTactics()
    {
        var searches = run.Context.Evidence.TacticSearches.Where(search => search.Cell == run.Cell.Index)
            .ToLookup(search => search.Attack);
        foreach (var attack in _campaign.Instances.Where(spec => spec.Kind.IsAttack))
        {
            if (searches[attack.Name].All(search => search.TacticsTried == 0))
            {
                yield return Note(FindingCode.TacticsNotSearched, attack.Name);
            }
            else if (attack.PinnedTactics.Count > 0)
            {
                yield return Note(FindingCode.TacticsPinned, attack.Name);
            }

            if (searches[attack.Name].Sum(search => search.TacticsFailed) is > 0 and var failed)
            {
                yield return Note(FindingCode.TacticsFailed, attack.Name).With("tactics", failed);
            }
        }
    }

    private IEnumerable<Finding> ListOtherRisks()
    {
        if (_campaign.Instances.Any(spec => spec.Kind.Family is Family.Chains or Family.Rollups)
            && _campaign.Shocks.All(shock => shock.Kind.Name != WellKnownNames.Kinds.ChainHalt))
        {
            yield return Note(FindingCode.HaltNotTested);
        }

        if (run.Cell.StressCases.Count == 0)
        {
            yield return Note(FindingCode.StressNotTested);
        }

        var cases = _campaign.StressCases.All;
        var listed = cases.Where(c => c is { Settings: not null, Uncertainty: < 0 }).ToList();
        if (cases.Any(c => c.Settings is null) && listed is [var first, ..])
        {
            yield return Note(FindingCode.CasesNotCombined, first.Name).With("cases", listed.Count);
        }

        var books = _campaign.Instances.SelectMany(spec => spec.Kind.Data).OfType<PositionBook>();
        if (books.SelectMany(book => book.Assets).Any(asset => asset.Factor == BookAsset.DollarFactor))
        {
            yield return Note(FindingCode.DepegNotTested);
        }

        var omissions = _campaign.Limits.Select(limit => _campaign.Measures[limit.Measure].Figure?.Caveat);
        foreach (var omission in omissions.OfType<string>().Distinct())
        {
            yield return Note(FindingCode.OutsideFigure, omission);
        }

        yield return Note(FindingCode.NotValidated);
    }
}

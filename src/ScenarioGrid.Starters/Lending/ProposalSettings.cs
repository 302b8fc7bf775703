using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>A proposal as the entries of a campaign's sections, each of the form "key: value".</summary>
/// <param name="proposal">The changes.</param>
/// <param name="lender">The name of the lender's instance.</param>
/// <param name="pairParameters">The parameters of a lender with one pair of assets. Empty for other lenders.</param>
internal sealed class ProposalSettings(BookComparison proposal, string lender, IReadOnlyList<string> pairParameters)
{
    private const string LiquidationRatio = "liquidationRatio";
    private const string Penalty = "penalty";

    /// <summary>The multiples of a proposed cap that show from which size a limit is breached.</summary>
    private static readonly double[] CapMultiples = [2, 4, 8];

    /// <summary>The parameters of a Maker vault type that a proposal can change.</summary>
    public static IReadOnlyList<string> MakerParameters { get; } =
        [LiquidationRatio, Penalty, "supplyCap", "borrowCap"];

    /// <summary>True if the protocol calls its liquidation threshold a collateral factor.</summary>
    public bool HasCollateralFactors { get; init; }

    public ProposalRisks Risks { get; } = new(proposal);

    public IEnumerable<string> Keys => Settings.Select(GetKey);

    public IEnumerable<string> Current => proposal.Changes.Select(change => Format(change.Setting, change.Current));

    public IEnumerable<string> Proposed => proposal.Changes.Select(change => Format(change.Setting, change.Proposed));

    public IEnumerable<string> Labels => Settings.Where(setting => GetLabel(setting).Length <= MaxLabelLength)
        .Select(setting => $"{Quote(GetKey(setting))}: {Quote(GetLabel(setting))}");

    /// <summary>The lines of the lender's <c>positions</c> that define the new assets and modes.</summary>
    public IEnumerable<string> Additions =>
        proposal.Additions.GroupBy(addition => addition.IsMode, FormatAdditions).SelectMany(lines => lines);

    /// <summary>The caps that must be filled although the proposal does not change them.</summary>
    public IEnumerable<BookSetting> OtherFilledCaps =>
        pairParameters.Count > 0 ? [] : Risks.UnusedCaps.Except(Settings);

    /// <summary>The sweep of larger caps. It is empty unless the proposal is the increase of a single cap.</summary>
    public IEnumerable<string> Sweep
    {
        get
        {
            if (proposal.Changes is not [{ Setting: { IsCap: true } cap } change] || change.Proposed < change.Current)
            {
                return [];
            }

            var highest = Math.Max(GetHighestEffectiveValue(cap), change.Proposed);
            var larger = CapMultiples.Select(multiple => Math.Min(multiple * change.Proposed, highest));
            var levels = new[] { change.Current, change.Proposed }.Union(larger).Select(v => FormatValue(cap, v));
            return [$"{Quote(GetKey(cap))}: [{string.Join(", ", levels)}]"];
        }
    }

    private IEnumerable<BookSetting> Settings => proposal.Changes.Select(change => change.Setting);

    /// <summary>Returns the keys by which a campaign can set the terms of a lender's book.</summary>
    public static IEnumerable<string> ListKeys(PositionBook book, string lender)
    {
        string[] ofPair = book.Pricing is null ? [.. MakerParameters, "liquidationThreshold", "liquidationBonus"] : [];
        return BookSetting.List(book).Select(setting => setting.Key).Concat(ofPair).Select(key => $"{lender}.{key}");
    }

    /// <summary>Returns the reason why the lender cannot simulate the proposal, with the remedy, or null.</summary>
    public string? FindObstacle() =>
        pairParameters.Contains(LiquidationRatio) && Settings.FirstOrDefault(s => FindParameter(s) is null) is { } other
            ? $"a vault type of Maker has no {other.TermName} for {TermText.GetOwner(other)}; change the collateral's "
                + "threshold (1 / liquidation ratio), bonus or supplyCap, or the borrowCap of the stablecoin"
            : Risks.FindObstacle();

    private static IEnumerable<string> FormatAdditions(bool isMode, IEnumerable<BookAddition> additions)
    {
        yield return isMode
            ? $"{BookAddition.ModesKey}:  # They have no members until the proposal adds some."
            : $"{BookAddition.AssetsKey}:  # They are closed until the proposal raises their supply caps.";
        foreach (var addition in additions)
        {
            var terms = addition.Terms.Select(term => $"{term.Name}: {Quote(term.Value)}");
            yield return $"  {Quote(addition.Name)}: {FlowMap(terms)}";
        }
    }

    /// <summary>Returns the value above which a cap no longer binds. Loans cannot exceed the deposits.</summary>
    private double GetHighestEffectiveValue(BookSetting cap)
    {
        var reserve = cap.Term == BookTerm.BorrowCap ? proposal.Proposed[cap.Asset!] : null;
        var deposits = reserve?.Supplied + reserve?.SupplyRoom ?? Quantity.None;
        return Math.Min(Math.Round(deposits), Math.Floor(cap.GetRange(proposal.Current.Book).High));
    }

    /// <summary>Returns the parameter with which a lender with one pair states a term, or null.</summary>
    private string? FindParameter(BookSetting setting)
    {
        string[] names = setting.Term switch
        {
            _ when setting.Mode is not null => [],
            BookTerm.BorrowCap when proposal.Current[setting.Asset!].ListedDebt > 0 => [setting.TermName],
            _ when proposal.Current[setting.Asset!] is { ListedDebt: > 0 } or { ListedSupply: 0 } => [],
            BookTerm.LiquidationThreshold => [LiquidationRatio, setting.TermName],
            BookTerm.LiquidationBonus => [Penalty, setting.TermName],
            BookTerm.SupplyCap => [setting.TermName],
            _ => [],
        };
        return names.FirstOrDefault(pairParameters.Contains);
    }

    private string GetKey(BookSetting setting) => $"{lender}.{FindParameter(setting) ?? setting.Key}";

    private string GetLabel(BookSetting setting) => TermText.GetOwner(setting) + " " + FindParameter(setting) switch
    {
        LiquidationRatio => "liquidation ratio",
        Penalty => "liquidation penalty",
        _ when HasCollateralFactors && setting.Term == BookTerm.LiquidationThreshold => "collateral factor",
        _ => TermText.GetName(setting),
    };

    private string Format(BookSetting setting, double value) =>
        $"{Quote(GetKey(setting))}: {FormatValue(setting, value)}";

    private string FormatValue(BookSetting setting, double value) => FindParameter(setting) switch
    {
        LiquidationRatio => FormattableString.Invariant($"{1 / value:G15}"),
        not null when setting.IsCap && value < Quantity.None =>
            ExactDollars(value * proposal.Current[setting.Asset!].Asset.Price),
        _ => TermText.FormatValue(setting, value),
    };
}

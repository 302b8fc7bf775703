using System.Text;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>A lender with a book in an existing campaign, for which another proposal can be assessed.</summary>
/// <param name="Campaign">The campaign.</param>
/// <param name="Instance">The lender.</param>
/// <param name="Book">Its full book in the current configuration.</param>
public sealed record CampaignLender(Campaign Campaign, InstanceSpec Instance, PositionBook Book)
{
    private const string FileName = "campaign";

    /// <summary>The varied settings that are terms of the book, unlike a threshold cut or another instance.</summary>
    public IReadOnlyList<string> TermKeys =>
        [.. Campaign.Sweep.Axes.Select(axis => axis.Name).Intersect(ProposalSettings.ListKeys(Book, Instance.Name))];

    /// <summary>Returns the lenders of a campaign that have a book.</summary>
    public static IReadOnlyList<CampaignLender> Find(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        var lenders = new List<CampaignLender>();
        foreach (var (index, instance) in campaign.Instances.Index())
        {
            var values = campaign.Current is { } cell
                ? plan.GetParameterValues(index, plan.Cells.Settings(cell))
                : instance.Values;
            if (instance.Kind.GetBook(values) is { } book)
            {
                lenders.Add(new CampaignLender(campaign, instance, book));
            }
        }

        return lenders;
    }

    /// <summary>Returns the reason why a proposal does not fit the book of an existing campaign, or null.</summary>
    public static string? FindAddition(BookComparison proposal) => proposal.Additions is [var first, ..]
        ? $"the book of this campaign has no {first.Name}; start from the files of the book to create it"
        : null;

    /// <summary>Returns the effect of the campaign's whole proposal on the book, or null if it has none.</summary>
    public BookComparison? FindProposal() => Compare(_ => true);

    /// <summary>Returns the changes that the proposal makes to <see cref="TermKeys"/>, or null for none.</summary>
    public BookComparison? FindProposedTerms() => Compare(TermKeys.Contains);

    /// <summary>Returns the campaign whose proposal has other terms for the book, or null after an error.</summary>
    /// <remarks>
    /// The rest of the proposal and of the campaign is kept. A campaign with limits also gets those that a starter
    /// has for the affected loans and collaterals, unless it has its own.
    /// </remarks>
    public Campaign? Propose(BookComparison proposal, DiagnosticBag problems, LendingPolicy? policy = null)
    {
        string[] pairParameters = Book.Pricing is null ? [.. Instance.Kind.Parameters.Select(p => p.Name)] : [];
        var settings = new ProposalSettings(proposal, Instance.Name, pairParameters);
        if ((FindAddition(proposal) ?? settings.FindObstacle() ?? FindFixedPeg(settings.Risks)) is { } obstacle)
        {
            problems.Add(FileName, 1, 1, "NO_EFFECT", obstacle);
            return null;
        }

        var text = Encoding.UTF8.GetBytes(Campaign.WithAllCells().Text);
        var root = (SpecMap)SpecReader.Read(FileName, text, problems)!;
        var question = new StarterQuestion(Proposal: proposal) { Policy = policy ?? new() };
        string[] overrides =
            [.. FormatSections(root, settings), .. FormatSwitches(settings), .. FormatLimits(root, question)];
        var changed = CampaignOverrides.Read(FileName, root, overrides, Campaign.Catalog, problems, Campaign.Tables);

        // The leading comments name the files from which the tables were made.
        var origin = Campaign.Text.Split('\n').TakeWhile(line => line.StartsWith('#'));
        return changed is null ? null : changed with { Text = string.Join('\n', origin.Append(changed.Text)) };
    }

    private static IEnumerable<SpecEntry> ListEntries(SpecMap map, params string[] keys) => keys switch
    {
        [] => map.Entries,
        _ => map.TryGet(keys[0], out var node) && node is SpecMap inner ? ListEntries(inner, keys[1..]) : [],
    };

    private static IEnumerable<string> CopyEntries(IEnumerable<SpecEntry> entries, bool asList = false)
    {
        static string Format(SpecScalar value) =>
            value.IsPlain && !value.Text.AsSpan().ContainsAny(",[]{}") ? value.Text : Quote(value.Text);
        foreach (var entry in entries)
        {
            var text = Format((SpecScalar)entry.Value);
            yield return $"{Quote(entry.Key)}: {(asList ? $"[{text}]" : text)}";
        }
    }

    /// <summary>Returns the error for a loosened collateral whose peg the scenario cannot break, or null.</summary>
    private string? FindFixedPeg(ProposalRisks risks)
    {
        static bool IsPegged(BookAsset asset) => asset.Factor == BookAsset.DollarFactor
            || asset.Name.Contains(asset.Factor, StringComparison.OrdinalIgnoreCase);
        var pegged = Book.Assets.Except(risks.SeparateCollaterals().Assets).FirstOrDefault(IsPegged);
        return pegged is null || Book.Pricing is null
            ? null
            : $"{pegged.Name} cannot lose its peg to {pegged.Factor} in this scenario; add it to the lender's oracles "
                + "and routers, or start from the files of the book";
    }

    private BookComparison? Compare(Func<string, bool> includes)
    {
        if (Campaign is not { Current: { } current, Proposal: { } proposal })
        {
            return null;
        }

        var plan = new ScenarioPlan(Campaign);
        var today = plan.Cells.Settings(current);
        var proposed = plan.Cells.Settings(proposal)
            .Select((value, index) => includes(Campaign.Sweep.Axes[index].Name) ? value : today[index]);
        var books = BookComparison.Find(plan, today, [.. proposed]);
        return books.FirstOrDefault(book => book.Lender == Instance.Name).Comparison;
    }

    private IEnumerable<string> FormatSections(SpecMap root, ProposalSettings settings)
    {
        var name = Campaign.Sweep.Presets.Select(p => p.Name).FirstOrDefault(Preset.IsProposalName, "proposal");
        var current = ListEntries(root, "current").ExceptBy(settings.Keys, entry => entry.Key).ToList();
        var others = ListEntries(root, "presets", name).ExceptBy(TermKeys.Concat(settings.Keys), entry => entry.Key);
        var proposed = CopyEntries(others.UnionBy(current, entry => entry.Key)).Concat(settings.Proposed);
        var labels = ListEntries(root, "labels").ExceptBy(settings.Keys, entry => entry.Key);
        yield return $"current={FlowMap(CopyEntries(current).Concat(settings.Current))}";
        yield return $"presets.{name}={FlowMap(proposed)}";
        yield return $"labels={FlowMap(CopyEntries(labels).Concat(settings.Labels))}";
        yield return $"description=The scenario is that of {Campaign.Name}.";
        if (settings.Sweep.Any() && !Campaign.Sweep.Axes.Any(axis => axis.IsSwept))
        {
            // Every configuration has the current value of the other settings.
            var constant = CopyEntries(current.IntersectBy(FindCurrentKeys(), entry => entry.Key), asList: true);
            yield return $"sweep={FlowMap(settings.Sweep.Concat(constant))}";
        }
    }

    private IEnumerable<string> FormatLimits(SpecMap root, StarterQuestion question)
    {
        if (!root.TryGet("limits", out var section) || section is not SpecList { Items.Count: > 0 } written)
        {
            return [];
        }

        var rule = new LendingLimits(Instance.Name, Book, question) { HasOnePair = Book.Pricing is null };
        var accepted = question.Policy.Accepted.Keys.Select(asset => $"{Instance.Name}.failureLoss.{asset}");
        StarterLimit[] stated = question.Policy.MaxBadDebt is null ? [] : [rule.LimitBadDebt(deficit: 0)];
        var replaced = accepted.Concat(stated.Select(limit => limit.Subject)).ToList();
        static string GetSubject(string limit) => limit.Split(' ')[0];

        var limited = Campaign.Limits.Select(limit => GetSubject(limit.Text)).Except(replaced).ToList();
        var added = stated.Concat(rule.LimitLossRates()).Concat(rule.LimitFailureLosses())
            .ExceptBy(limited, limit => limit.Subject).Select(limit => $"{limit.Subject} {limit.Bound}");
        var all = written.Items.OfType<SpecScalar>().Select(item => item.Text)
            .Where(text => !replaced.Contains(GetSubject(text))).Concat(added);
        return [$"limits=[{string.Join(", ", all.Select(Quote))}]"];
    }

    private IEnumerable<string> FormatSwitches(ProposalSettings settings)
    {
        var lender = $"scenario.instances.{Instance.Name}";
        foreach (var cap in settings.OtherFilledCaps)
        {
            yield return $"{lender}.{cap.FillKey}=true";
        }

        // Borrowers who adapted to a cut would hide the liquidations that it causes.
        if (settings.Risks.ThresholdChanges.Any())
        {
            var adapts = settings.Risks.RaisesThreshold ? "true" : "false";
            yield return $"{lender}.{WellKnownNames.Parameters.BorrowersAdapt}={adapts}";
        }
    }

    /// <summary>Returns the settings in which the current configuration may differ from the scenario.</summary>
    private IEnumerable<string> FindCurrentKeys()
    {
        var values = Campaign.Current is { } cell ? new ScenarioPlan(Campaign).Cells.Settings(cell) : [];
        bool IsDefault(Axis axis, double value) => axis.Target == AxisTarget.Instance && axis.HasOwner(Instance.Name)
            && axis.Members.All(member => Axis.IsSame(GetStated(member), member.Factor * value));
        double GetStated(Axis axis) => Campaign.Instances.First(i => i.Name == axis.Owner).Values[axis.Parameter];
        return Campaign.Sweep.Axes.Zip(values).Where(pair => !IsDefault(pair.First, pair.Second))
            .Select(pair => pair.First.Name);
    }
}

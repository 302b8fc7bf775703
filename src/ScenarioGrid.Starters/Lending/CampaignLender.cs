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

    /// <summary>Returns the changes that the campaign's own proposal makes to the book, or null if it makes none.
    /// </summary>
    public BookComparison? FindProposal()
    {
        if (Campaign is not { Current: { } current, Proposal: { } proposal })
        {
            return null;
        }

        var plan = new ScenarioPlan(Campaign);
        var books = BookComparison.Find(plan, plan.Cells.Settings(current), plan.Cells.Settings(proposal));
        return books.FirstOrDefault(book => book.Lender == Instance.Name).Comparison;
    }

    /// <summary>Returns the campaign with a proposal in place of its sweep and presets, or null after an error.
    /// </summary>
    /// <remarks>
    /// The scenario, the stress cases, the objectives and the limits are kept. A campaign with limits also gets those
    /// that a starter has for the affected loans and collaterals, unless it has its own.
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

        var root = (SpecMap)SpecReader.Read(FileName, Encoding.UTF8.GetBytes(Campaign.Text), problems)!;
        var question = new StarterQuestion(Proposal: proposal) { Policy = policy ?? new() };
        string[] overrides =
            [.. FormatSections(root, settings), .. FormatSwitches(settings), .. FormatLimits(root, question)];
        var changed = CampaignOverrides.Read(FileName, root, overrides, Campaign.Catalog, problems, Campaign.Tables);

        // The leading comments name the files from which the tables were made.
        var origin = Campaign.Text.Split('\n').TakeWhile(line => line.StartsWith('#'));
        return changed is null ? null : changed with { Text = string.Join('\n', origin.Append(changed.Text)) };
    }

    private static IEnumerable<string> CopyEntries(
        SpecMap root, string section, IEnumerable<string> keys, bool asList = false)
    {
        var entries = root.TryGet(section, out var node) && node is SpecMap map ? map.Entries : [];
        static string Format(SpecScalar value) =>
            value.IsPlain && !value.Text.AsSpan().ContainsAny(",[]{}") ? value.Text : Quote(value.Text);
        foreach (var entry in entries.IntersectBy(keys, entry => entry.Key))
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

    private string[] FormatSections(SpecMap root, ProposalSettings settings)
    {
        var keptKeys = FindCurrentKeys().Except(settings.Keys).ToList();
        var kept = CopyEntries(root, "current", keptKeys).ToList();
        var labels = CopyEntries(root, "labels", keptKeys.Concat(Campaign.InputLabels.Keys).Except(settings.Keys));

        // Every configuration has the current value of the other settings.
        var sweep = settings.Sweep.Concat(CopyEntries(root, "current", keptKeys, asList: true));
        return
        [
            $"sweep={FlowMap(sweep)}", $"current={FlowMap(kept.Concat(settings.Current))}",
            $"presets={{proposal: {FlowMap(kept.Concat(settings.Proposed))}}}", "change={}",
            $"labels={FlowMap(labels.Concat(settings.Labels))}",
            $"description=The scenario is that of {Campaign.Name}.",
        ];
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

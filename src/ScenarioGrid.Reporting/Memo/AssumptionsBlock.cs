using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The origins of a campaign's inputs, and the defaults that move its results most.</summary>
internal static partial class AssumptionsBlock
{
    private const int MaxDefinitionWords = 23;

    /// <summary>The standard error, relative to the estimate, above which an effect may be noise (assumed).</summary>
    private const double MaxRelativeError = 0.25;

    public static MemoBlock Create(MemoContext context)
    {
        var inputs = new CampaignInputs(context.Campaign);
        var screening = context.Data.Outcome.Evidence.Assumptions;
        var table = new TableBuilder<AssumptionEffect>(screening?.Effects ?? []);
        table.AddText("Assumption", effect => GetLabel(context, inputs, effect));
        table.AddText("Origin", effect => DescribeOrigin(inputs, effect), isOptional: true);
        table.AddFigures("Value", effect => FormatInput(inputs, effect, effect.Value));
        table.AddFigures("Tried", effect => FormatInput(inputs, effect, effect.TriedValue));
        table.AddText("Case", effect => DescribePlace(context, effect));
        table.AddText("Measure", effect => GetCriterion(context, effect).Label);
        table.AddFigures("Effect", effect => FormatEffect(context, effect));
        table.Add(new MemoColumn("Verdict"), FormatVerdict);

        List<MemoNote> notes = [new("Inputs", $"{DescribeOrigins(inputs)} {DescribeScreening(screening)}")];
        notes.AddRange(DescribeEffects(context, screening?.Effects ?? []));
        notes.AddRange(DataNotes.Create(context.Campaign));
        notes.AddRange(ShockSummary.GetNotes(context.Campaign));
        notes.AddRange(DescribeAdaptation(context.Campaign));
        var behaviour = FindingText.GetSentences(context.Data, context.GetFindings(FindingCode.UncalibratedBehaviour));
        notes.AddRange(behaviour.Select(sentence => new MemoNote("Behaviour", sentence)));
        notes.AddRange((screening?.Effects ?? []).Select(effect => Define(inputs, effect)));
        return new MemoBlock("assumptions", "Assumptions", table.Build(), notes);
    }

    /// <summary>Returns a warning if a plausible value causes a failure or leaves a pass undecided.</summary>
    public static IEnumerable<string> GetWarnings(MemoContext context)
    {
        var effects = (context.Data.Outcome.Evidence.Assumptions?.Effects ?? [])
            .Where(e => e.WeakensPass || e is { VerdictBefore: not Verdict.Fail, VerdictAfter: Verdict.Fail })
            .OrderByDescending(effect => effect.OverturnsVerdict)
            .ToList();
        if (effects is not [var first, ..])
        {
            yield break;
        }

        var inputs = new CampaignInputs(context.Campaign);
        var label = SettingLabels.ToLowerCase(GetLabel(context, inputs, first));
        var change = $"{label} at {FormatInput(inputs, first, first.TriedValue)} "
            + $"instead of {FormatInput(inputs, first, first.Value)}";
        var subject = context.Data.FindCell(first.Cell) is { } cell ? context.Name(cell) : "the configuration";
        var place = first.StressCase is null ? "" : $" in {context.NameCase(first.StressCase)}";
        var claim = context.RecommendsChange && first.Cell == context.Proposed!.Index ? "recommendation" : "pass";
        var others = effects.Count switch
        {
            1 => "",
            2 => " Another assumption also worsens a verdict.",
            _ => $" Another {effects.Count - 1} assumptions worsen a verdict.",
        };
        if (context.Campaign.Proposal is not null)
        {
            others = $" Other configurations may be affected too.{others}";
        }

        var effectOnClaim = first switch
        {
            { VerdictBefore: Verdict.Undecided } => "causes a failure",
            { VerdictAfter: Verdict.Fail } => $"overturns the {claim}",
            _ => $"weakens the {claim}",
        };
        var outcome = first.VerdictAfter == Verdict.Fail ? "fails" : "is undecided";
        yield return $"One plausible value {effectOnClaim}: {change}. Then {subject} {outcome}{place}.{others}";
    }

    private static string GetLabel(MemoContext context, CampaignInputs inputs, AssumptionEffect effect) =>
        SettingLabels.Get(
            context.Campaign, [effect.Owner, .. effect.OtherOwners], effect.Parameter,
            inputs.Find(effect.Owner, effect.Parameter)?.Parameter);

    /// <summary>Returns the key by which a file sets an input, and the first sentence of its documentation.</summary>
    private static MemoNote Define(CampaignInputs inputs, AssumptionEffect effect)
    {
        var property = inputs.Find(effect.Owner, effect.Parameter)?.Parameter.Property;
        var summary = Parenthesis().Replace(property is null ? "" : XmlDocs.Summary(property), "");
        var sentence = summary.Split(". ")[0].TrimEnd('.');
        var meaning = sentence.Length == 0 ? "" : $" {Prose.Shorten($"{sentence}.", MaxDefinitionWords)}";
        return new MemoNote("Definition", $"{effect.Owner}.{effect.Parameter}:{meaning}".TrimEnd(':'));
    }

    /// <summary>States that the results describe the long run, if positions follow the swept parameters.</summary>
    private static IEnumerable<MemoNote> DescribeAdaptation(Campaign campaign)
    {
        string[] switches = [WellKnownNames.Parameters.BorrowersAdapt, WellKnownNames.Parameters.TradersAdapt];
        bool Adapts(InstanceSpec spec) =>
            switches.Select(spec.Kind.IndexOf).Any(index => index >= 0 && spec.Values[index] != 0);
        var names = campaign.Instances.Where(Adapts).Select(spec => Prose.Quote(spec.Name)).ToList();
        if (names.Count > 0)
        {
            var owners = MemoContext.Shorten(Prose.List(names));
            yield return new MemoNote("Long run", $"The positions in {owners} are assumed to have adapted to each "
                + "threshold or margin. The figures do not describe the time just after a change.")
            { Rank = CaveatRank.Scope };
        }
    }

    /// <summary>States where the effects were measured, because their figures differ from the other tables.</summary>
    private static IEnumerable<MemoNote> DescribeEffects(MemoContext context, IReadOnlyList<AssumptionEffect> effects)
    {
        var cases = effects.Where(effect => effect.StressCase is not null).DistinctBy(effect => effect.Cell).ToList();
        string Describe(AssumptionEffect effect) => context.Data.FindCell(effect.Cell) is { } cell
            ? $" For {context.Name(cell)}, it uses {context.NameCase(effect.StressCase)}."
            : "";
        var places = cases.DistinctBy(effect => effect.StressCase).ToList() is [var only]
            ? $" It uses {context.NameCase(only.StressCase)}."
            : string.Concat(cases.Select(Describe));
        var fewest = effects.Select(effect => effect.Paths).DefaultIfEmpty().Min();
        var basis = fewest > 0 && fewest < context.Campaign.Paths
            ? $"The screening uses as few as {fewest} paths, so its figures can differ from those above."
            : "The screening changes one input at a time.";
        var gaps = context.Limits.Count > 0 && effects.Any(effect => effect.VerdictAfter is null)
            ? " No verdict is shown where its paths are too few to give one."
            : "";
        var hasTactics = context.Campaign.Instances.Any(spec => spec.Kind.Tactics.Count > spec.PinnedTactics.Count);
        var tactics = hasTactics && effects.Any(effect => effect.VerdictAfter == Verdict.Pass)
            ? " Its passes include no search of tactics."
            : "";
        return effects.Count == 0 ? [] : [new MemoNote("Effects", basis + gaps + places + tactics)];
    }

    private static Criterion GetCriterion(MemoContext context, AssumptionEffect effect) =>
        context.Objectives.Concat(context.Limits).ElementAt(effect.Criterion);

    private static string DescribePlace(MemoContext context, AssumptionEffect effect)
    {
        var isAmbiguous = context.Cells.Count > 1 || context.Campaign.Proposal is not null;
        var cell = isAmbiguous ? context.Data.FindCell(effect.Cell) : null;
        var role = cell is null ? "" : $"{context.GetRole(cell).ToLowerInvariant()}, ";
        return role + (effect.StressCase is null ? "base" : "stress");
    }

    private static string DescribeOrigin(CampaignInputs inputs, AssumptionEffect effect) =>
        inputs.Find(effect.Owner, effect.Parameter)?.Origin == InputOrigin.SourcedDefault ? "sourced" : "assumed";

    private static string FormatInput(CampaignInputs inputs, AssumptionEffect effect, double value) =>
        inputs.Find(effect.Owner, effect.Parameter) is { } input
            ? Figures.FormatInput(input.Parameter, value, Math.Max(effect.Value, effect.TriedValue))
            : QuantityFormat.Number(value);

    private static string FormatEffect(MemoContext context, AssumptionEffect effect)
    {
        var criterion = GetCriterion(context, effect);
        var before = effect.Before.Value;

        // An estimate from a few paths can contradict the verdict. Only the difference is then worth showing.
        var isMisleading = criterion.Limit is { Limit: var limit }
            && (criterion.IsHigherBetter ? before < limit : before > limit) is var breaches
            && effect.VerdictBefore == (breaches ? Verdict.Pass : Verdict.Fail);
        var text = isMisleading || IsUnclear(effect)
            ? Figures.FormatChange(before, effect.After.Value, criterion.Unit)
            : Figures.Join(criterion.Format(before), "\u2192", criterion.Format(effect.After.Value));
        return IsUnclear(effect) ? $"{text} (unclear)" : text;
    }

    /// <summary>Returns true if an effect rests on so few events that its direction may be due to chance.</summary>
    /// <remarks>Precise estimates are exempt, because their common paths make a small difference significant.</remarks>
    private static bool IsUnclear(AssumptionEffect effect)
    {
        var before = effect.Before;
        var after = effect.After;
        return !effect.OverturnsVerdict && before.StandardError > MaxRelativeError * Math.Abs(before.Value)
            && Math.Abs(after.Value - before.Value) < before.StandardError + after.StandardError;
    }

    private static MemoValue FormatVerdict(AssumptionEffect effect) => effect.VerdictAfter switch
    {
        null => new MemoValue(""),
        Verdict.Fail when effect.VerdictBefore == Verdict.Fail => new MemoValue("still fails"),
        { } verdict => MemoContext.FormatVerdict(verdict),
    };

    private static string DescribeOrigins(CampaignInputs inputs)
    {
        (InputOrigin Origin, string Text)[] origins =
        [
            (InputOrigin.File, "from the file"), (InputOrigin.Data, "from data"),
            (InputOrigin.SourcedDefault, "sourced defaults"), (InputOrigin.AssumedDefault, "assumed defaults"),
        ];
        var counts = origins.Where(item => inputs.Count(item.Origin) > 0)
            .Select(item => (Count: inputs.Count(item.Origin), item.Text))
            .Select(item => $"{item.Count} {(item.Count == 1 ? item.Text.TrimEnd('s') : item.Text)}");
        return inputs.All.Count == 0 ? "None." : $"{Prose.Capitalise(Prose.List(counts))}.";
    }

    private static string DescribeScreening(AssumptionScreening? screening)
    {
        if (screening is not { InputsScreened: > 0 and var screened })
        {
            return "The effect of the defaults was not tested.";
        }

        var result = screening.Effects.Count == 0 ? ", with no clear effect" : "";
        var eligible = Math.Max(screening.InputsEligible, screened);
        return $"The screening varied {screened} of {Prose.Count(eligible, "uncertain input")}{result}.";
    }

    /// <summary>Matches a remark in parentheses, which usually gives the source of a default.</summary>
    [GeneratedRegex(@" \([^()]*\)(?=[.,]|$)")]
    private static partial Regex Parenthesis();
}

using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Reporting.Formats.JsonValues;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>
/// Converts the attacks, assumptions and inputs for report.json. See <c>docs/reference/report-json.md</c>.
/// </summary>
internal static class EvidenceJson
{
    public static JsonObject? ConvertBreakEven(BreakEven? found) => found is null ? null : new JsonObject
    {
        ["cell"] = found.Cell,
        ["stressCase"] = found.StressCase,
        ["holds"] = found.Holds,
        ["paths"] = found.Paths,
        ["values"] = ToArray(found.Values.Select(ConvertBreakEvenValue)),
    };

    private static JsonObject ConvertBreakEvenValue(BreakEvenValue value) => new()
    {
        ["quantity"] = ToCode(value.Quantity),
        ["multiple"] = value.Multiple,
        ["isFound"] = value.IsFound,
        ["amount"] = value.Amount,
    };

    public static JsonArray ConvertAttacks(ReportData data) =>
        ToArray(data.Outcome.Evidence.TacticSearches.Select(search => new JsonObject
        {
            ["attack"] = search.Attack,
            ["cell"] = search.Cell,
            ["stressCase"] = search.StressCase,
            ["tacticsTried"] = search.TacticsTried,
            ["tacticsFailed"] = search.TacticsFailed,
            ["isReduced"] = search.IsReduced,
            ["pinned"] = ToArray(search.Pinned),
            ["best"] = search.Best is { } best ? ConvertTactic(data.Campaign, best) : null,
            ["cheapestGriefing"] = search.CheapestGriefing is { } other ? ConvertTactic(data.Campaign, other) : null,
        }));

    public static JsonObject? ConvertAssumptions(ReportData data, CampaignInputs inputs) =>
        data.Outcome.Evidence.Assumptions is not { } screening ? null : new JsonObject
        {
            ["inputsEligible"] = screening.InputsEligible,
            ["inputsScreened"] = screening.InputsScreened,
            ["inputsWithoutRange"] = screening.InputsWithoutRange,
            ["effects"] = ToArray(screening.Effects.Select(effect => ConvertEffect(data.Campaign, inputs, effect))),
        };

    public static JsonArray ConvertInputs(CampaignInputs inputs) => ToArray(inputs.All.Select(input => new JsonObject
    {
        ["name"] = input.Key,
        ["value"] = ConvertParameter(input.Parameter, input.Value),
        ["origin"] = ToCode(input.Origin),
        ["source"] = input.Source,
    }));

    private static JsonObject ConvertTactic(Campaign campaign, AttackCaseResult result)
    {
        var parameters = campaign.Instances.First(instance => instance.Name == result.Attack).Kind.Parameters;
        var tactic = result.Tactic.Select(input => KeyValuePair.Create<string, JsonNode?>(
            input.Key, ConvertParameter(parameters.FirstOrDefault(p => p.Name == input.Name), input.Value)));
        var objectiveCount = campaign.Objectives.Count;
        return new JsonObject
        {
            ["tactic"] = new JsonObject(tactic),
            ["verdict"] = ToCode(result.Verdict),
            ["capital"] = ToNumber(result.Capital),
            ["profit"] = ConvertEstimate(result.Profit),
            ["victimLoss"] = ToNumber(result.VictimLoss),
            ["attemptProbability"] = ToNumber(result.AttemptProbability),
            ["objectives"] = ToArray(result.Criteria.Take(objectiveCount).Select(ConvertEstimate)),
            ["limits"] = ToArray(result.Criteria.Skip(objectiveCount).Select(ConvertEstimate)),
            ["error"] = result.Error,
        };
    }

    private static JsonObject ConvertEffect(Campaign campaign, CampaignInputs inputs, AssumptionEffect effect)
    {
        var input = inputs.Find(effect.Owner, effect.Parameter);
        var limit = effect.Criterion - campaign.Objectives.Count;
        return new JsonObject
        {
            ["input"] = $"{effect.Owner}.{effect.Parameter}",
            ["alsoChanged"] = ToArray(effect.OtherOwners.Select(owner => $"{owner}.{effect.Parameter}")),
            ["value"] = ConvertParameter(input?.Parameter, effect.Value),
            ["triedValue"] = ConvertParameter(input?.Parameter, effect.TriedValue),
            ["cell"] = effect.Cell,
            ["stressCase"] = effect.StressCase,
            ["objective"] = limit < 0 ? effect.Criterion : null,
            ["limit"] = limit < 0 ? null : limit,
            ["before"] = ConvertEstimate(effect.Before),
            ["after"] = ConvertEstimate(effect.After),
            ["verdictBefore"] = ToCode(effect.VerdictBefore),
            ["verdictAfter"] = effect.VerdictAfter is { } verdict ? ToCode(verdict) : null,
            ["overturnsVerdict"] = effect.OverturnsVerdict,
        };
    }
}

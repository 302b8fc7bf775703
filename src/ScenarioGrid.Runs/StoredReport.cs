using System.Text.Json;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The <c>report.json</c> of a run, in any of its versions. A field that a version lacks is null.</summary>
public sealed class StoredReport
{
    private StoredReport(JsonElement json) => Json = json;

    /// <summary>The whole report. Its field <c>schemaVersion</c> gives the format.</summary>
    public JsonElement Json { get; }

    /// <summary>The first sentence of the report.</summary>
    public string? Title => Json.FindText("title");

    /// <summary>The action that the run recommends.</summary>
    public RecommendedAction Action =>
        Recommendation.FindCode<RecommendedAction>("action") ?? RecommendedAction.None;

    /// <summary>The reason for the choice of <see cref="ChosenCell"/>.</summary>
    public DecisionReason? ChoiceReason => Recommendation.FindCode<DecisionReason>("reason");

    /// <summary>True if <see cref="ChosenCell"/> is the proposal, which the status then describes.</summary>
    public bool IsOfProposal =>
        Recommendation.FindText("reason")?.StartsWith("proposal-", StringComparison.Ordinal) == true;

    /// <summary>The recommended configuration or, without an action, the one that is nearest to passing.</summary>
    public long? ChosenCell => (long?)Recommendation.FindNumber("cell");

    /// <summary>The settings of <see cref="ChosenCell"/> as text.</summary>
    public string? ChosenSettings => Recommendation.FindText("settings");

    private JsonElement Recommendation => Json.Find("recommendation");

    /// <summary>Parses a report.</summary>
    /// <exception cref="JsonException">It is damaged.</exception>
    public static StoredReport Parse(byte[] content) =>
        JsonElement.Parse(content) is var json && json.FindText("status") is not null
            ? new StoredReport(json)
            : throw new JsonException("The report has no status.");

    /// <summary>Reads the report in a run folder without checking it. Returns null if that fails.</summary>
    public static StoredReport? TryRead(string folder)
    {
        try
        {
            var file = new FileInfo(Path.Combine(folder, RunLayout.Report));
            return file.LinkTarget is null ? Parse(BoundedFile.ReadToLength(file.FullName)) : null;
        }
        catch (Exception e) when (e is IOException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns the reason for the status of each configuration in the report.</summary>
    public Dictionary<long, StatusReason> ListReasons() => ListCells().ToDictionary(
        cell => cell.Key,
        cell => cell.Value.FindCode<StatusReason>("reason")
            ?? StoredStatus.FindReason(cell.Value.FindText("verdict")) ?? StatusReason.Unfinished);

    /// <summary>Returns the findings that keep the result open, and those that offer a limit.</summary>
    public IEnumerable<OpenFinding> ListOpenFindings() =>
        from json in Json.FindItems("findings")
        let limit = json.FindText("missingLimit")
        where json.FindText("topic") == "open" || limit is not null
        select new OpenFinding(json.FindCode<FindingCode>("code"), json.FindText("text") ?? "")
        {
            Advice = json.FindText("advice") ?? "", MissingLimit = limit,
        };

    /// <summary>Returns each limit of a configuration in its worst case. It is empty unless the report has it.
    /// </summary>
    public IReadOnlyList<StoredLimit> ListLimits(long cell) =>
        [.. ListCells().GetValueOrDefault(cell).FindItems("limits").Select(ReadLimit)];

    /// <summary>Returns the verdict of the run and its findings.</summary>
    /// <param name="reason">The reason for the run's status.</param>
    public RunAssessment GetAssessment(StatusReason reason)
    {
        long Count(string name) => (long)(Json.Find("counts").FindNumber(name) ?? 0);

        var counts = new CellCounts(
            Count("total"), Count("done"), Count("errors"), Count("passing"), Count("notChecked"), Count("open"),
            Count("disputed"))
        {
            Failing = Count("failing"), Omitted = Count("omitted"),
        };
        Finding[] findings = [.. Json.FindItems("findings").Select(ReadFinding).OfType<Finding>()];
        return new RunAssessment(reason, Json.FindCode<RunStatus>("current"), counts, findings)
        {
            Action = Action, JudgesProposal = IsOfProposal,
        };
    }

    /// <summary>Returns the outcomes of the configurations in the report, for a run that has stored no others.
    /// </summary>
    /// <param name="cellCount">The number of configurations.</param>
    internal CellOutcomes GetOutcomes(long cellCount)
    {
        var outcomes = new List<CellOutcome>();
        var numbers = new int[cellCount];
        foreach (var (number, cell) in ListCells().Where(cell => cell.Key >= 0 && cell.Key < cellCount))
        {
            outcomes.Add(new CellOutcome(cell.FindText("verdict") ?? "", cell.FindText("reason") ?? "")
            {
                OnFrontier = cell.FindFlag("onFrontier"), FrontierProbability = cell.FindNumber("frontierProbability"),
            });
            numbers[number] = outcomes.Count;
        }

        return new CellOutcomes(outcomes, numbers);
    }

    /// <summary>Returns the part of the run's manifest that the report repeats, or null.</summary>
    internal RunManifest? RecoverManifest()
    {
        var origin = Json.Find("provenance");
        var state = Json.FindText("reason") == "unfinished" ? "interrupted" : "completed";
        return origin.FindText("run") is not { } run ? null : new RunManifest
        {
            Run = run,
            Campaign = Json.FindText("campaign") ?? "",
            Engine = origin.FindText("engine") ?? "",
            Layout = "",
            Seed = (ulong)(Json.FindNumber("seed") ?? 0),
            Paths = (int)(Json.FindNumber("paths") ?? 0),
            Cells = (long)(Json.Find("counts").FindNumber("total") ?? 0),
            BlockPaths = ScenarioPlan.DefaultBlockPaths,
            InputHash = origin.FindText("inputHash") ?? "",
            Machine = origin.FindText("machine") ?? "",
            State = state,
            DisputedCells = (long)(Json.Find("counts").FindNumber("disputed") ?? 0),
            Reason = Json.FindCode<StatusReason>("reason") ?? StoredStatus.FindReason(Json.FindText("status")),
            ResultHash = origin.FindText("resultHash"),
        };
    }

    internal Dictionary<long, JsonElement> ListCells() => Json.FindItems("cells")
        .DistinctBy(cell => cell.FindNumber("cell")).ToDictionary(cell => (long)(cell.FindNumber("cell") ?? -1));

    private static StoredLimit ReadLimit(JsonElement json)
    {
        var unknown = json.FindFlag("isInfinite") == true ? double.PositiveInfinity : double.NaN;
        return new StoredLimit(
            json.FindNumber("value") ?? unknown, json.FindCode<Verdict>("mark"), json.FindText("source"),
            json.FindText("stressCaseLabel"), json.FindFlag("isMedian") == true, json.FindFlag("isPartial") == true);
    }

    private static Finding? ReadFinding(JsonElement json)
    {
        if (json.FindCode<FindingCode>("code") is not { } code
            || json.FindCode<FindingSeverity>("severity") is not { } level)
        {
            return null;
        }

        var finding = new Finding(code, level)
        {
            Subject = json.FindText("subject"), Parent = json.FindText("parent"), Cell = (long?)json.FindNumber("cell"),
        };
        var figures = json.Find("figures");
        var names = figures.ValueKind == JsonValueKind.Object ? figures.EnumerateObject().Select(f => f.Name) : [];
        return names.Aggregate(finding, (known, name) => known.With(name, figures.FindNumber(name)));
    }
}

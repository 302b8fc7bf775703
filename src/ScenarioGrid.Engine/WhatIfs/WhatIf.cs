using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>Simulates all cells of a campaign, and reports the results in any order and on any thread.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="report">Receives the result of each cell once.</param>
/// <param name="stop">Cancels the simulation.</param>
public delegate Task CellSimulator(Campaign campaign, Action<IReadOnlyList<CellResult>> report, CancellationToken stop);

/// <summary>The estimates of some cases of a campaign, without stress cases, checks or a verdict.</summary>
/// <remarks>
/// The cases become presets, and the only cells that are simulated. They are therefore validated as any file is, and a
/// cluster needs no other operation for them. They share one time grid and their random numbers.
/// </remarks>
public sealed class WhatIf
{
    /// <summary>The largest number of cases in one question.</summary>
    public const int MaxCases = 256;

    private const string CasePrefix = "case";
    private const string FigurePrefix = "figure";

    /// <summary>The overrides that remove everything by which a run chooses or checks a configuration.</summary>
    private static readonly string[] WithoutDecision =
        ["presets={}", "uncertainties={}", "assumptions={}", "labels={}", "change={}", "objectives={}"];

    private readonly ILookup<long, int> _casesOfCell;
    private readonly Figure[] _figures;

    private WhatIf(Campaign campaign, ILookup<long, int> casesOfCell, Figure[] figures)
    {
        Campaign = campaign;
        _casesOfCell = casesOfCell;
        _figures = figures;
    }

    /// <summary>The campaign with one cell for each distinct case.</summary>
    public Campaign Campaign { get; }

    /// <summary>Validates a question. Nothing is simulated.</summary>
    /// <exception cref="CampaignException">A setting, a value or a figure is invalid.</exception>
    public static WhatIf Create(Campaign campaign, WhatIfQuestion question)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(question);
        var limited = campaign.Limits.Select(limit => GetFigureName(campaign, limit)).ToList();
        var objectives = campaign.Objectives.Select(o => Figure.From(campaign, o.Measure, o.Statistic).Name);
        string[] names = [.. (question.Measures ?? [.. limited, .. objectives]).Distinct()];
        string[] unlimited = [.. names.Except(limited)];
        Check(question, names.Length, unlimited.Length);

        campaign = campaign.WithAllCells();
        var named = campaign.ListNamedSettings();
        var assessed = named.First(entry => Preset.IsProposalName(entry.Key) || entry.Key.Length == 0).Value;
        var settings = question.Cases.Select(changes => changes.UnionBy(assessed, s => s.Key).ToList()).ToList();
        var paths = FormattableString.Invariant($"paths={question.Paths ?? campaign.Paths}");
        var seed = FormattableString.Invariant($"seed={question.Seed ?? campaign.Seed}");

        // The sweep and the presets stay, because they fill caps, switch mechanisms on and shape the time grid.
        var kept = named.Values.SkipLast(1).Select(preset => preset.ToList());
        var whole = Bind(campaign, [.. ListOverrides(campaign, [.. settings, .. kept], unlimited), paths, seed]);

        var presets = whole.Sweep.Presets.ToDictionary(preset => preset.Name, preset => preset.Cell);
        long FindCell(int index) => settings[index].Count == 0 ? whole.Current!.Value : presets[GetCaseName(index)];
        long[] cells = [.. Enumerable.Range(0, settings.Count).Select(FindCell)];
        long[] distinct = [.. cells.Distinct().Order()];
        var selected = whole.WithOnlyCells(distinct);
        var casesOfCell = cells.Index().ToLookup(c => (long)Array.IndexOf(distinct, c.Item), c => c.Index);
        return new WhatIf(selected, casesOfCell, Array.ConvertAll(names, name => Find(selected, name, unlimited)));
    }

    /// <summary>Returns the name of the figure that a limit bounds, such as "lending.badDebt.p99".</summary>
    public static string GetFigureName(Campaign campaign, LimitSpec limit) =>
        Figure.From(campaign, limit.Measure, limit.Statistic).Name;

    /// <summary>Returns a simulator that uses the thread pool of this process.</summary>
    /// <param name="workers">The number of workers, at least 1.</param>
    /// <param name="store">The paths that need not be simulated again, or null.</param>
    public static CellSimulator CreateLocalSimulator(int workers, SimulationStore? store = null) =>
        (campaign, report, stop) =>
            new LocalWorkers(new ScenarioPlan(campaign), workers, (results, _) => report(results))
            {
                Store = store ?? SimulationStore.None,
            }.RunAsync(stop);

    /// <summary>Simulates the cases on all cores, and yields the rows of each as soon as it is complete.</summary>
    public IAsyncEnumerable<WhatIfRow> RunAsync(CancellationToken stop = default) =>
        RunAsync(CreateLocalSimulator(Environment.ProcessorCount), stop);

    /// <summary>Yields the rows of each case as soon as it is complete. Leaving early stops the simulation.</summary>
    /// <param name="simulate">The executor, such as a cluster.</param>
    /// <param name="stop">Cancels the simulation.</param>
    public async IAsyncEnumerable<WhatIfRow> RunAsync(
        CellSimulator simulate, [EnumeratorCancellation] CancellationToken stop = default)
    {
        var channel = Channel.CreateUnbounded<CellResult>();
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stop);
        async Task SimulateAsync()
        {
            try
            {
                await simulate(Campaign, results => results.ToList().ForEach(Write), ended.Token).ConfigureAwait(false);
            }
            finally
            {
                channel.Writer.Complete();
            }
        }

        void Write(CellResult result) => channel.Writer.TryWrite(result);
        var simulation = SimulateAsync();
        try
        {
            await foreach (var result in channel.Reader.ReadAllAsync(stop).ConfigureAwait(false))
            {
                foreach (var row in GetRows(result))
                {
                    yield return row;
                }
            }

            await simulation.ConfigureAwait(false);
        }
        finally
        {
            await ended.CancelAsync().ConfigureAwait(false);
            await simulation.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static string GetCaseName(int index) => FormattableString.Invariant($"{CasePrefix}{index}");

    private static string GetObjectiveName(int index) => FormattableString.Invariant($"{FigurePrefix}{index}");

    private static void Check(WhatIfQuestion question, int figures, int unlimitedFigures)
    {
        var errors = new DiagnosticBag();
        var cases = question.Cases.Count;
        var names = question.Cases.SelectMany(settings => settings.Keys).Distinct();
        foreach (var name in names.Where(key => key.Contains('=', StringComparison.Ordinal)))
        {
            errors.Add("cases", 1, 1, "UNKNOWN_REF", $"{Diagnostic.Quote(name)} is not the name of a setting");
        }

        if (cases is < 1 or > MaxCases)
        {
            errors.Add("cases", 1, 1, "RANGE", $"there are {cases} cases; give between 1 and {MaxCases}");
        }

        if (figures == 0 || unlimitedFigures > ObjectiveBinder.MaxObjectives)
        {
            errors.Add("measures", 1, 1, "RANGE", "name at least one figure, such as lending.badDebt.p99, and at most "
                + $"{ObjectiveBinder.MaxObjectives} that have no limit");
        }

        if (errors.HasErrors)
        {
            throw new CampaignException(errors);
        }
    }

    private static IEnumerable<string> ListOverrides(
        Campaign campaign, List<List<KeyValuePair<string, string>>> cases, string[] figures)
    {
        // A cap that an uncertainty has filled stays filled without it.
        var fills = campaign.Instances.SelectMany(spec => spec.FilledCaps, (spec, name) => $"{spec.Name}.{name}=true");
        List<string> overrides = [.. WithoutDecision, .. fills];

        // A preset cannot be empty, so a case without settings is the current configuration.
        if (campaign.Current is null && cases.Exists(settings => settings.Count == 0))
        {
            overrides.Add("current={}");
        }

        foreach (var (index, settings) in cases.Index().Where(entry => entry.Item.Count > 0))
        {
            overrides.Add($"presets.{GetCaseName(index)}={{}}");
            overrides.AddRange(settings.Select(entry => $"presets.{GetCaseName(index)}.{entry.Key}={entry.Value}"));
        }

        return overrides.Concat(figures.Select((name, i) => $"objectives.{GetObjectiveName(i)}=report {name}"));
    }

    /// <summary>Binds the campaign of the cases, and locates each error in the question.</summary>
    private static Campaign Bind(Campaign campaign, IEnumerable<string> overrides)
    {
        try
        {
            var bound = campaign.WithOverrides(overrides);
            var late = new DiagnosticBag();
            foreach (var warning in bound.Warnings.Where(warning => warning.Code == OnsetChecks.LateStress))
            {
                late.Add(warning.File, warning.Line, warning.Column, warning.Code, warning.Message);
            }

            return late.HasErrors ? throw new CampaignException(late) : bound;
        }
        catch (CampaignException exception)
        {
            var errors = new DiagnosticBag();
            foreach (var error in exception.Diagnostics.DistinctBy(error => error.Message))
            {
                errors.Add(Locate(error.File), error.Line, error.Column, error.Code, error.Message);
            }

            throw new CampaignException(errors);
        }
    }

    private static string Locate(string place) => place.Split('.', 3) switch
    {
        ["--set presets", var name, var setting] => $"cases[{name[CasePrefix.Length..]}] {setting}",
        ["--set presets", var name] => $"cases[{name[CasePrefix.Length..]}]",
        ["--set objectives", _] => "measures",
        _ => place.Replace("--set ", "", StringComparison.Ordinal),
    };

    private static Figure Find(Campaign campaign, string name, string[] unlimited)
    {
        if (Array.IndexOf(unlimited, name) is >= 0 and var index)
        {
            var objective = campaign.Objectives.First(spec => spec.Axis == GetObjectiveName(index));
            return Figure.From(campaign, objective.Measure, objective.Statistic) with { Name = name };
        }

        var limits = campaign.Limits.Select(limit => Figure.From(campaign, limit.Measure, limit.Statistic));
        return limits.First(figure => figure.Name == name);
    }

    private IEnumerable<WhatIfRow> GetRows(CellResult result) =>
        from index in _casesOfCell[result.Cell]
        from figure in _figures
        let estimate = result.Error is null
            ? result.At(figure.Measure, figure.Statistic, Campaign.Statistics.Count)
            : Estimate.NoData
        select new WhatIfRow(index, figure.Name, figure.Unit, estimate, result.Error);

    /// <summary>A statistic of a measure, with the positions of both in a result.</summary>
    private sealed record Figure(string Name, string Unit, int Measure, int Statistic)
    {
        public static Figure From(Campaign campaign, int measure, string statistic)
        {
            var spec = campaign.Measures[measure];
            var name = spec.IsExact ? spec.Name : $"{spec.Name}.{statistic}";
            var position = campaign.Statistics.ToList().IndexOf(statistic);
            return new Figure(name, campaign.GetUnit(measure, statistic).Symbol, measure, position);
        }
    }
}

using System.Globalization;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.WorkedCases;

/// <summary>A campaign whose header states answers that were derived without the models' equations.</summary>
/// <remarks>tests/cases/worked/README.md describes the format.</remarks>
internal sealed class WorkedCase
{
    private readonly ScenarioPlan _plan;

    public WorkedCase(string path)
    {
        _plan = new ScenarioPlan(CampaignLoader.Load(path, BuiltInComponents.Catalog).WithAllMeasures());
        var lines = File.ReadLines(path).Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        Answers = [.. lines.Where(words => words is ["#", "ordinary:" or "shortage:", ..]).Select(ReadAnswer)];
        if (Answers.Count == 0 || _plan.Cells.Count > 1)
        {
            throw new FormatException($"{path} must have one configuration and at least one answer.");
        }
    }

    public IReadOnlyList<Answer> Answers { get; }

    /// <summary>Simulates the base case, and returns the mean of each answer's measure.</summary>
    public List<(Answer Answer, double Mean)> Run()
    {
        var campaign = _plan.Campaign;
        var result = CellRunner.Run(_plan, [0]).Single();
        if (result.Error is not null)
        {
            throw new InvalidOperationException($"{campaign.Name}: {result.Error}");
        }

        var mean = campaign.Statistics.ToList().IndexOf("mean");
        double GetMean(string name) => result.At(campaign.IndexOfMeasure(name), mean, campaign.Statistics.Count).Value;
        return [.. Answers.Select(answer => (answer, GetMean(answer.Name)))];
    }

    private static double Parse(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private Answer ReadAnswer(string[] words)
    {
        if (words is not [_, var condition, var name, var low, var high] || _plan.Campaign.IndexOfMeasure(name) < 0)
        {
            throw new FormatException($"'{string.Join(' ', words)}' must name a measure and two bounds. "
                + "An exact figure must also appear in an objective or a limit.");
        }

        var terms = KindMeasure.GetTerms(_plan, 0, _plan.Campaign.IndexOfMeasure(name)).ToList();
        return new Answer(name, terms is [var only] ? only : null, condition == "shortage:", Parse(low), Parse(high));
    }

    /// <summary>The range in which the mean of a measure must lie, in base units.</summary>
    /// <param name="Name">The name of the measure in the campaign.</param>
    /// <param name="Subject">The measure that the answer checks, or null for a sum of several.</param>
    /// <param name="IsShortage">True if capacity, liquidity, time or funds are lacking.</param>
    /// <param name="Low">The lowest right value.</param>
    /// <param name="High">The highest right value.</param>
    internal sealed record Answer(string Name, KindMeasure? Subject, bool IsShortage, double Low, double High)
    {
        public bool Admits(double value) => value >= Low && value <= High;
    }
}

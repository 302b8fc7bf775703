using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Margin;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Starters.Options;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The option that states an options exchange's margin terms, and the changes to them.</summary>
internal sealed class MarginTermsInput
{
    private const string Model = "marginModel";

    private static readonly string[] Names =
    [
        Model, "priceRange", "volatilityShock", "maintenanceFactor", "perpetualAddOn", "collateralHaircut",
        "standardInitialMargin", "standardMaintenanceMargin",
    ];

    public Option<string[]> Margin { get; } = new("--margin")
    {
        Description = "Today's margin of accounts with options: a model (derive, grid-35, grid-16, cross or isolated), "
            + "or a term such as priceRange=16%. Repeat it for several",
        HelpName = "model|term=value",
    };

    private static ComponentKind Kind => BuiltInComponents.Catalog.Components["portfolio-margin"];

    /// <summary>Returns true if the option is given.</summary>
    public bool IsGiven(ParseResult parsed) => parsed.GetValue(Margin) is { Length: > 0 };

    /// <summary>Returns the terms, or null if the command line has neither a margin nor a change.</summary>
    /// <exception cref="CommandException">A term is invalid, or a change has no effect.</exception>
    public MarginTerms? Read(ParseResult parsed, string[] changes)
    {
        if (!IsGiven(parsed) && changes.Length == 0)
        {
            return null;
        }

        double[] today = [.. Kind.Parameters.Select(parameter => parameter.Default)];
        var stated = Apply(Margin.Name, parsed.GetValue(Margin) ?? [], today);
        double[] proposed = [.. today];
        var changed = Apply("--change", changes, proposed);
        foreach (var values in new[] { today, proposed })
        {
            // An add-on that is not stated is that of each configuration's own model.
            values[Kind.IndexOf("perpetualAddOn")] = ToParameters(values).GetPerpetualAddOn();
        }

        var unchanged = changed.Where(index => today[index] == proposed[index]).Select(i => Kind.Parameters[i].Name);
        CommonOptions.Require(!unchanged.Any(), $"--change: {unchanged.FirstOrDefault()} already has that value; state "
            + $"today's with {Margin.Name} {unchanged.FirstOrDefault()}=VALUE");

        var unused = Kind.GetInactive(today).Intersect(Kind.GetInactive(proposed))
            .FirstOrDefault(entry => stated.Union(changed).Contains(Kind.IndexOf(entry.Parameter)));
        CommonOptions.Require(unused.Parameter is null, $"{unused.Parameter} has no effect; {unused.Remedy}");

        var terms = stated.Union(changed).Order().Select(index => new MarginTerm(
            Kind.Parameters[index], today[index], proposed[index], IsStated: stated.Contains(index)));
        return new MarginTerms(ToParameters(today), ToParameters(proposed), [.. terms]);
    }

    private static OptionMarginParameters ToParameters(double[] values) =>
        ((PortfolioMargin.Parameters)Kind.CreateParameters(values)).Margin;

    /// <summary>Writes the values of some terms, and returns their indices.</summary>
    private static List<int> Apply(string option, string[] texts, double[] values)
    {
        var indices = new List<int>();
        foreach (var text in texts)
        {
            var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
            var (name, value) = parts.Length == 1 ? (Model, parts[0]) : (parts[0], parts[1]);
            CommonOptions.Require(Names.Contains(name), $"{option}: {Diagnostic.Quote(name)} is no margin term; write "
                + $"one of {string.Join(", ", Names)}");
            var index = Kind.IndexOf(name);
            CommonOptions.Require(!indices.Contains(index), $"{option}: {name} is given twice; remove one");
            values[index] = Parse($"{option} {Diagnostic.Quote(text)}", Kind.Parameters[index], value);
            indices.Add(index);
        }

        var error = Kind.Check(values).Select(entry => entry.Message).FirstOrDefault();
        CommonOptions.Require(error is null, $"{option}: {error}");
        return indices;
    }

    private static double Parse(string place, ParameterInfo parameter, string text)
    {
        if (parameter.Choices is { } choices)
        {
            CommonOptions.Require(choices.Contains(text),
                $"{place}: write one of {string.Join(", ", choices)}, or a term such as priceRange=16%");
            return choices.ToList().IndexOf(text);
        }

        var culture = CultureInfo.InvariantCulture;
        var isNumber = double.TryParse(text.TrimEnd('%'), NumberStyles.Float, culture, out var percent);
        var share = percent / 100;
        var range = string.Create(culture, $"from {100 * parameter.Low:G6}% to {100 * parameter.High:G6}%");
        CommonOptions.Require(
            isNumber && text.EndsWith('%') && share >= parameter.Low && share <= parameter.High,
            $"{place}: write a value {range}");
        return share;
    }
}

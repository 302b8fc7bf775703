using System.CommandLine;
using System.CommandLine.Completions;
using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Cli.Tests;

/// <summary>The generator of <c>docs/reference/cli.md</c>, and the checks of the examples in the help.</summary>
public partial class CliReferenceTests
{
    private const string UpdateVariable = "SCENARIOGRID_UPDATE_SNAPSHOTS";

    private readonly IReadOnlyList<CommandGroup> _groups = CommandList.CreateGroups();

    [Fact]
    public void The_reference_page_matches_the_command_definitions()
    {
        var path = Repository.Path("docs", "reference", "cli.md");
        var page = string.Join("\n\n", DescribeAll()) + "\n";
        if (Environment.GetEnvironmentVariable(UpdateVariable) == "1")
        {
            File.WriteAllText(path, page);
        }

        Assert.True(page == File.ReadAllText(path), $"{path} is stale; run this test with {UpdateVariable}=1");
    }

    [Fact]
    public void Every_example_is_a_valid_command_line_that_needs_no_checkout()
    {
        var root = CommandList.CreateRoot(_groups);
        var examples = root.Subcommands.SelectMany(command => command.Subcommands.Prepend(command))
            .SelectMany(command => ExampleArguments().Matches(command.Description!))
            .Select(match => match.Groups[1].Value)
            .ToList();

        Assert.NotEmpty(examples);
        Assert.All(examples, example =>
        {
            Assert.Empty(root.Parse(example).Errors);
            Assert.DoesNotMatch(" (examples|models|bench|samples|src)/", example);
        });
    }

    private IEnumerable<string> DescribeAll()
    {
        yield return "# All commands and options";
        yield return $"<!-- Generated from the command definitions. Run CliReferenceTests with {UpdateVariable}=1. -->";
        yield return "[Commands](commands.md) lists the exit codes and other shared rules. Every command "
            + "accepts these options, except that `silo` has no `--progress`:";
        yield return FormatTable(CommandList.CreateRoot(_groups).Options.Where(o => o.Recursive).Select(FormatRow));
        foreach (var group in _groups)
        {
            yield return $"## {group.Title}";
            yield return string.Join("\n\n", group.Commands.SelectMany(command => Describe(command, command.Name)));
        }
    }

    private static IEnumerable<string> Describe(Command command, string name)
    {
        yield return $"### {name}";
        foreach (var paragraph in command.Description!.Split("\n\n"))
        {
            yield return FormatParagraph(paragraph);
        }

        if (command.Aliases.Count > 0)
        {
            yield return $"Alias: `{string.Join("`, `", command.Aliases)}`.";
        }

        var options = command.Options.Where(option => !option.Hidden).Select(FormatRow);
        string[] rows = name == "silo"
            ? [.. Setting.All.Select(FormatRow)]
            : [.. command.Arguments.Select(FormatRow), .. options];
        if (rows.Length > 0)
        {
            yield return FormatTable(rows);
        }

        foreach (var block in command.Subcommands.SelectMany(child => Describe(child, $"{name} {child.Name}")))
        {
            yield return block;
        }
    }

    private static string FormatParagraph(string text)
    {
        const string Label = "Example:";
        return text.StartsWith(Label, StringComparison.Ordinal)
            ? $"```text\n{string.Join('\n', text[Label.Length..].Split('\n', StringSplitOptions.TrimEntries))}\n```"
            : Escape(text).Replace(":\n-", ":\n\n-", StringComparison.Ordinal);
    }

    private static string FormatTable(IEnumerable<string> rows) =>
        "| Argument or option | Meaning | Default |\n|---|---|---|\n" + string.Join('\n', rows);

    private static string FormatRow(Setting setting) =>
        FormatRow($"--{setting.Flag}", $"{setting.Help} (`{setting.Environment}`)", setting.Default);

    private static string FormatRow(Argument argument)
    {
        var name = argument.Name.ToUpperInvariant() + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "");
        var isOptional = argument.HasDefaultValue || argument.Arity.MinimumNumberOfValues == 0;
        var value = argument.HasDefaultValue ? argument.GetDefaultValue() : null;
        return FormatRow(isOptional ? $"[{name}]" : name, argument.Description, value);
    }

    private static string FormatRow(Option option)
    {
        var name = string.Join(", ", option.Aliases.Where(alias => alias[0] == '-').Prepend(option.Name));
        var meaning = option.Description + (option.Required ? " (required)" : "");
        if (option.Arity.MaximumNumberOfValues > 0 && option.ValueType != typeof(bool))
        {
            name += " " + (option.HelpName ?? "value").ToUpperInvariant().Replace('|', '/');
            meaning += FormatChoices(option);
        }

        // The first two defaults depend on the machine.
        var value = option switch
        {
            { Name: "--workers" } or { HasDefaultValue: false } => null,
            { Name: "--runs" } => "runs",
            _ => option.GetDefaultValue(),
        };
        return FormatRow(name, meaning, value);
    }

    private static string FormatChoices(Option option)
    {
        var choices = option.GetCompletions(CompletionContext.Empty).Select(item => $"`{item.Label}`").ToList();
        return choices.Count == 0 ? "" : $". Values: {string.Join(", ", choices)}";
    }

    private static string FormatRow(string name, string? meaning, object? defaultValue)
    {
        var value = defaultValue switch
        {
            null or false or "" or Array => "",
            true => "`true`",
            _ => string.Create(CultureInfo.InvariantCulture, $"`{defaultValue}`"),
        };
        return $"| `{name}` | {Escape(meaning ?? "").ReplaceLineEndings(" ")} | {value} |";
    }

    private static string Escape(string text) =>
        MarkdownCharacter().Replace(text, @"\$0").Replace("<", "&lt;", StringComparison.Ordinal);

    [GeneratedRegex(@"[|*\[\]]")]
    private static partial Regex MarkdownCharacter();

    [GeneratedRegex(@"^(?:Example:)? +scenariogrid (.*?)(?: [>|] .*)?$", RegexOptions.Multiline)]
    private static partial Regex ExampleArguments();
}

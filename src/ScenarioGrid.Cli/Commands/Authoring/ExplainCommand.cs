using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>explain</c> command: documents a kind, parameter, port, statistic, shock, crisis or unit.</summary>
internal static class ExplainCommand
{
    public static Command Create()
    {
        var name = new Argument<string[]>("name")
        {
            Description = "Kind, kind.parameter, protocol, term, key, crisis, statistic or unit; omit it for a list",
            HelpName = "name",
            Arity = ArgumentArity.ZeroOrMore,
        };
        name.CompletionSources.Add(_ => new Glossary(BuiltInComponents.Catalog).Names);
        name.Validators.Add(result =>
        {
            if (result.Tokens.FirstOrDefault(token => token.Value.StartsWith('-')) is { } option)
            {
                result.AddError($"there is no option '{option.Value}'");
            }
        });
        var all = new Option<bool>("--all") { Description = "Also print the equations and all other details" };
        var output = CommonOptions.Output("table", "json");
        var noColor = CommonOptions.NoColor();
        var pages = new Option<DirectoryInfo?>("--pages")
        {
            Description = "Write a Markdown page for every kind to this folder",
            HelpName = "folder",
        };
        var command = new Command("explain", "Describe a kind, parameter, protocol, term or key.\n\n"
            + "Example: scenariogrid explain twap-oracle\n"
            + "         scenariogrid explain twap-oracle.window\n"
            + "         scenariogrid explain chainlink\n"
            + "         scenariogrid explain health factor")
        {
            name, all, output, noColor, pages,
        };
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(pages) is { } folder)
            {
                WritePages(parsed, folder);
                return;
            }

            var glossary = new Glossary(parsed.GetDocumentedCatalog());
            var topic = string.Join(' ', parsed.GetValue(name) ?? []);
            var page = topic.Length > 0
                ? glossary.Find(topic) ?? throw new CommandException(
                    ExitCode.NotFound, glossary.DescribeUnknownName(topic))
                : glossary.GetIndex();
            var terminal = new Terminal(parsed.GetValue(noColor));
            if (parsed.GetValue(output) == "json")
            {
                page.PrintJson();
            }
            else if (topic.Length == 0 && !parsed.GetValue(all))
            {
                page.PrintShortIndex(terminal);
            }
            else
            {
                page.Print(parsed.GetValue(all), terminal);
            }
        });
        return command;
    }

    private static void WritePages(ParseResult parsed, DirectoryInfo folder)
    {
        var pages = MarkdownPages.RenderAll(parsed.GetDocumentedCatalog()).ToDictionary(
            page => OutputFile.Reserve(Path.Combine(folder.FullName, page.Key), OutputKind.Reference, "--pages"),
            page => page.Value);
        folder.Create();
        foreach (var (file, text) in pages)
        {
            file.Write(text);
        }
    }
}

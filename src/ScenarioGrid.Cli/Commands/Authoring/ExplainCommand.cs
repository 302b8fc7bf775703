using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Renames;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>explain</c> command: documents a kind, parameter, port, statistic, shock, crisis or unit.</summary>
internal static class ExplainCommand
{
    public static Command Create()
    {
        var name = new Argument<string?>("name")
        {
            Description = "Kind, kind.parameter, kind.port, statistic, shock, crisis or unit; omit it for a list",
            HelpName = "name",
            Arity = ArgumentArity.ZeroOrOne,
        };
        name.CompletionSources.Add(_ => new Glossary(BuiltInComponents.Catalog).Names);
        var output = CommonOptions.Output("table", "json");
        var noColor = CommonOptions.NoColor();
        var pages = new Option<DirectoryInfo?>("--pages")
        {
            Description = "Write a Markdown page for every kind to this folder",
            HelpName = "folder",
        };
        var command = new Command("explain", "Describe a component, parameter, statistic, shock or unit.\n\n"
            + "Example: scenariogrid explain twap-oracle\n"
            + "         scenariogrid explain twap-oracle.window\n"
            + "         scenariogrid explain es99")
        {
            name, output, noColor, pages,
        };
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(pages) is { } folder)
            {
                folder.Create();
                foreach (var (file, text) in MarkdownPages.RenderAll(parsed.GetDocumentedCatalog()))
                {
                    File.WriteAllText(Path.Combine(folder.FullName, file), text);
                }

                return;
            }

            var glossary = new Glossary(parsed.GetDocumentedCatalog());
            var page = parsed.GetValue(name) is { Length: > 0 } topic
                ? glossary.Find(GetCurrentName(topic)) ?? throw new CommandException(
                    ExitCode.NotFound, glossary.DescribeUnknownName(topic))
                : glossary.GetIndex();
            page.Print(parsed.GetValue(output)!, new Terminal(parsed.GetValue(noColor)));
        });
        return command;
    }

    private static string GetCurrentName(string name) => RenameTable.RenameTopic(
        name, rename => Terminal.WriteError($"warning: {Rename.WarningCode}: {rename.Warning}"));
}

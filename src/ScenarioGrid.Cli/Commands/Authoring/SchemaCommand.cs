using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>schema</c> command: prints the JSON Schema of campaign files.</summary>
internal static class SchemaCommand
{
    public static Command Create()
    {
        var command = new Command("schema",
            "Print the JSON Schema of campaign files, for editors.\n\n"
            + "Example: scenariogrid schema > scenariogrid.schema.json");
        command.SetAction(parsed => Terminal.WriteLine(XmlDocs.CreateSchema(parsed.GetDocumentedCatalog())));
        return command;
    }
}

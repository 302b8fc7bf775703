using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The JSON Schema that editors get with a campaign.</summary>
/// <remarks>Generating it reads every kind, which takes several times as long as the rest of <c>init</c>. So that of
/// the built-in kinds is stored, and a test keeps it equal to the output of the command <c>schema</c>.</remarks>
public static class SchemaFile
{
    private const string BuiltInAssembly = "ScenarioGrid.Models";

    /// <summary>Returns the text of the schema, which ends with a line break.</summary>
    public static string Get(ComponentCatalog catalog)
    {
        ArgumentNullException.ThrowIfNull(catalog);
        if (catalog.Assemblies is not [var only] || only.GetName().Name != BuiltInAssembly)
        {
            return XmlDocs.CreateSchema(catalog) + "\n";
        }

        using var reader = new StreamReader(typeof(SchemaFile).Assembly.GetManifestResourceStream("schema.json")!);
        return reader.ReadToEnd();
    }
}

using System.Collections.Concurrent;
using System.Reflection;
using System.Xml;
using System.Xml.Linq;
using ScenarioGrid.Engine.Schema;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The documentation comments of types and properties, from the XML files beside their assemblies.</summary>
/// <remarks>All results are empty for an assembly that was shipped without its XML file.</remarks>
public static class XmlDocs
{
    private static readonly ConcurrentDictionary<Assembly, IReadOnlyDictionary<string, XElement>> Members = new();

    /// <summary>Creates the JSON Schema of campaign files, with a description of each parameter.</summary>
    public static string CreateSchema(ComponentCatalog catalog) =>
        CampaignSchema.Generate(catalog, member => member is Type type ? Summary(type) : Summary((PropertyInfo)member));

    /// <summary>Returns the summary of a type.</summary>
    public static string Summary(Type type) => Text(type, "summary");

    /// <summary>Returns the summary of a property.</summary>
    public static string Summary(PropertyInfo property) => Text(Find(property.DeclaringType!, property), "summary");

    /// <summary>
    /// Returns the summary of a port. If its component has several parts of the same type, the summary of the owning
    /// part is added in parentheses.
    /// </summary>
    public static string Summary(PortInfo port)
    {
        ArgumentNullException.ThrowIfNull(port);
        var parts = port.PropertyChain.SkipLast(1).Where(part =>
            part.ReflectedType!.GetProperties().Count(p => p.PropertyType == part.PropertyType) > 1)
            .Select(Summary).Where(summary => summary.Length > 0);
        return parts.Aggregate(Summary(port.Property), (text, part) =>
            $"{text.TrimEnd('.')} ({char.ToLowerInvariant(part[0])}{part[1..].TrimEnd('.')}).");
    }

    /// <summary>Returns the summary and the remarks of a member of an enumeration.</summary>
    internal static (string Summary, string Remarks) Describe(Enum value)
    {
        var type = value.GetType();
        var member = Members.GetOrAdd(type.Assembly, Load).GetValueOrDefault($"F:{type.FullName}.{value}");
        return (Text(member, "summary"), Text(member, "remarks"));
    }

    /// <summary>Returns the code in the example of a type, or null if there is none.</summary>
    internal static string? Example(Type type) => Find(type, null)?.Element("example") is { } example
        ? DocParagraph.Parse(example).FirstOrDefault(paragraph => paragraph.IsCode)?.Text
        : null;

    /// <summary>Returns the remarks of a type, which contain its equations, assumptions and sources.</summary>
    public static IReadOnlyList<DocParagraph> Remarks(Type type) => Remarks(Find(type, null));

    /// <summary>Returns the remarks of a kind, followed by those of its parts.</summary>
    public static IReadOnlyList<DocParagraph> Remarks(ComponentKind kind)
    {
        ArgumentNullException.ThrowIfNull(kind);
        return [.. Remarks(kind.Type), .. Describe(kind.Parts)];
    }

    /// <summary>Describes another implementation of a kind and those of its parts that are not shown already.</summary>
    internal static IEnumerable<DocParagraph> Remarks(ComponentKind kind, ComponentKind shown) =>
        Describe(kind.Parts.Except(shown.Parts).Prepend(kind.Type));

    /// <summary>Returns the summary and the remarks of each type that has remarks.</summary>
    internal static IEnumerable<DocParagraph> Describe(IEnumerable<Type> types) => types
        .Where(type => Remarks(type).Count > 0)
        .Select(type => (IReadOnlyList<DocParagraph>)[new DocParagraph(Summary(type), false), .. Remarks(type)])
        .DistinctBy(DocParagraph.Join).SelectMany(p => p);

    /// <summary>Returns the remarks of a property.</summary>
    public static IReadOnlyList<DocParagraph> Remarks(PropertyInfo property) =>
        Remarks(Find(property.DeclaringType!, property));

    /// <summary>Returns the description of a parameter of a record or primary constructor.</summary>
    public static string Parameter(Type type, string name) =>
        Find(type, null)?.Elements("param").FirstOrDefault(p => (string?)p.Attribute("name") == name) is { } found
            ? ToPlainText(found)
            : "";

    /// <summary>Converts a documentation element to plain text.</summary>
    internal static string ToPlainText(XElement element) => DocParagraph.Join(DocParagraph.Parse(element));

    private static IReadOnlyList<DocParagraph> Remarks(XElement? member) =>
        member?.Element("remarks") is { } found ? DocParagraph.Parse(found) : [];

    private static string Text(Type type, string tag) => Text(Find(type, null), tag);

    private static string Text(XElement? member, string tag) =>
        member?.Element(tag) is { } found ? ToPlainText(found) : "";

    private static XElement? Find(Type type, PropertyInfo? property)
    {
        var definition = type.IsGenericType ? type.GetGenericTypeDefinition() : type;
        var name = definition.FullName!.Replace('+', '.');
        var members = Members.GetOrAdd(type.Assembly, Load);
        return members.GetValueOrDefault(property is null ? $"T:{name}" : $"P:{name}.{property.Name}");
    }

    private static IReadOnlyDictionary<string, XElement> Load(Assembly assembly)
    {
        var file = Path.ChangeExtension(assembly.Location, ".xml");
        try
        {
            return XDocument.Parse(File.ReadAllText(file)).Descendants("member")
                .Where(m => m.Attribute("name") is not null)
                .DistinctBy(m => m.Attribute("name")!.Value).ToDictionary(m => m.Attribute("name")!.Value);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or XmlException)
        {
            return new Dictionary<string, XElement>();
        }
    }
}

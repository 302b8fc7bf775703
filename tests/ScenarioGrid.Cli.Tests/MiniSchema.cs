using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Cli.Tests;

/// <summary>
/// A validator for the subset of JSON Schema draft-07 that the campaign schema uses. An unknown keyword is an error.
/// </summary>
internal static class MiniSchema
{
    private static readonly string[] IgnoredKeywords =
        ["$schema", "$ref", "title", "description", "default", "examples", "definitions", "then", "required",
            "additionalProperties"];

    public static IReadOnlyList<string> Validate(JsonObject root, JsonNode? value)
    {
        var errors = new List<string>();
        Check(root, root, value, "", errors);
        return errors;
    }

    private static void Check(JsonObject root, JsonNode schema, JsonNode? value, string at, List<string> errors)
    {
        if (schema is JsonValue allowed)
        {
            Require(allowed.GetValue<bool>(), $"{at}: not allowed", errors);
            return;
        }

        var rules = schema.AsObject();
        if (rules["$ref"] is { } reference)
        {
            var target = ((string)reference!).Split('/').Skip(1).Aggregate((JsonNode)root, (node, key) => node[key]!);
            Check(root, target, value, at, errors);
            return;
        }

        foreach (var (keyword, rule) in rules)
        {
            CheckKeyword(root, rules, keyword, rule!, value, at, errors);
        }

        if (value is JsonObject map)
        {
            CheckMap(root, rules, map, at, errors);
        }
    }

    private static void CheckKeyword(
        JsonObject root, JsonObject rules, string keyword, JsonNode rule, JsonNode? value, string at,
        List<string> errors)
    {
        var text = value?.GetValueKind() == JsonValueKind.String ? (string?)value : null;
        var number = value?.GetValueKind() == JsonValueKind.Number ? (double?)value : null;
        switch (keyword)
        {
            case "type":
                var types = rule is JsonArray many ? many.Select(t => (string)t!) : [(string)rule!];
                Require(types.Any(t => HasType(t, value)), $"{at}: is no {string.Join('|', types)}", errors);
                break;
            case "const":
                Require(JsonNode.DeepEquals(JsonNode.Parse(rule.ToJsonString()), value)
                    || (number is { } n && HasType("integer", rule) && n == (double)rule!),
                    $"{at}: is not {rule}", errors);
                break;
            case "enum":
                Require(rule.AsArray().Any(r => (string?)r == text), $"{at}: {value} is no choice", errors);
                break;
            case "pattern":
                Require(text is null || Regex.IsMatch(text, (string)rule!), $"{at}: '{text}' has the wrong form",
                    errors);
                break;
            case "minimum":
                Require(!(number < (double)rule!), $"{at}: {number} is too small", errors);
                break;
            case "maximum":
                Require(!(number > (double)rule!), $"{at}: {number} is too large", errors);
                break;
            case "minItems":
                Require(value is not JsonArray list || list.Count >= (int)rule!, $"{at}: too few", errors);
                break;
            case "minProperties":
                Require(value is not JsonObject map || map.Count >= (int)rule!, $"{at}: too few", errors);
                break;
            default:
                CheckSubschemas(root, rules, keyword, rule, value, at, errors);
                break;
        }
    }

    /// <summary>Checks the keywords whose values are schemas.</summary>
    private static void CheckSubschemas(
        JsonObject root, JsonObject rules, string keyword, JsonNode rule, JsonNode? value, string at,
        List<string> errors)
    {
        bool Fits(JsonNode? s)
        {
            var own = new List<string>();
            Check(root, s!, value, at, own);
            return own.Count == 0;
        }

        switch (keyword)
        {
            case "items":
                foreach (var (item, i) in (value as JsonArray ?? []).Select((item, i) => (item, i)))
                {
                    Check(root, rule, item, $"{at}[{i}]", errors);
                }

                break;
            case "allOf":
                foreach (var part in rule.AsArray())
                {
                    Check(root, part!, value, at, errors);
                }

                break;
            case "anyOf":
                Require(rule.AsArray().Any(Fits), $"{at}: fits no alternative", errors);
                break;
            case "oneOf":
                Require(rule.AsArray().Count(Fits) == 1, $"{at}: does not fit exactly one alternative", errors);
                break;
            case "if":
                if (Fits(rule))
                {
                    Check(root, rules["then"]!, value, at, errors);
                }

                break;
            case "propertyNames":
                foreach (var (key, _) in value as JsonObject ?? [])
                {
                    Check(root, rule, JsonValue.Create(key), $"{at}.{key}", errors);
                }

                break;
            case "properties" or "patternProperties":
                break;
            default:
                Require(IgnoredKeywords.Contains(keyword), $"the validator does not support '{keyword}'", errors);
                break;
        }
    }

    private static void CheckMap(JsonObject root, JsonObject rules, JsonObject map, string at, List<string> errors)
    {
        foreach (var key in rules["required"]?.AsArray() ?? [])
        {
            Require(map.ContainsKey((string)key!), $"{at}: {key} is missing", errors);
        }

        foreach (var (key, value) in map)
        {
            var own = rules["properties"]?[key]
                ?? rules["patternProperties"]?.AsObject().FirstOrDefault(p => Regex.IsMatch(key, p.Key)).Value
                ?? rules["additionalProperties"];
            if (own is not null)
            {
                Check(root, own, value, $"{at}.{key}", errors);
            }
        }
    }

    private static bool HasType(string type, JsonNode? value) => (type, value?.GetValueKind()) switch
    {
        ("object", JsonValueKind.Object) or ("array", JsonValueKind.Array) or ("string", JsonValueKind.String) => true,
        ("number", JsonValueKind.Number) or ("boolean", JsonValueKind.True or JsonValueKind.False) => true,
        ("null", null) => true,
        ("integer", JsonValueKind.Number) => Math.Floor((double)value!) == (double)value!,
        _ => false,
    };

    private static void Require(bool condition, string error, List<string> errors)
    {
        if (!condition)
        {
            errors.Add(error);
        }
    }
}
